/** The sentences of lost writes, stale reads and two primaries, each with its cause. */

import {
  type ProcessId,
  type Step,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type World,
} from '../../../core/sim/define.ts';
import type { MessageQuery } from '../../../core/sim/protocol/telling.ts';
import { isUp } from '../../common/store-work.ts';
import { contains, entryAt } from '../algorithm/log.ts';
import { type Of, pairText, type steps, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { lostWrites, missedWrite, newestLog, writesText } from './outcome.ts';

type Answer = Of<'Reply'>['payload'];
type Seen = Pick<Step<typeof steps, 'seen'>, 'id' | 'process' | 'detail'>;

function okFor(write: Answer): MessageQuery {
  return {
    type: 'Reply',
    where: ({ op, index, value }: Answer) => op === 'write' && index === write.index && value === write.value,
  };
}

export function ofStaleRead(read: Seen, world: () => World, past: Trace): Telling | undefined {
  const missed = missedWrite(read, past);
  if (missed === undefined) return undefined;
  const arrival = past.cause(read.id);
  const from = past.lanes[past.from(arrival)] ?? '';
  const state = stateIn(server, world(), from);
  const isReplaced = state?.primary === from && state.epoch < (newestLog(world())?.logEpoch ?? 0);
  const hasSynced = past.word(past.cause(past.cause(arrival))) === 'SyncReply';
  const cause = isReplaced
    ? 'was replaced as the primary, but still answers'
    : hasSynced && state?.flaws.includes('read-without-waiting')
      ? 'has answered without waiting to catch up'
      : 'has answered from a log that was behind';
  const fault = `${read.process} reads the stale ${pairText(read.detail)}`;
  const settled = `${pairText(missed)} got its ok`;
  const ok = okFor(missed);
  return {
    text: `${from} ${cause}. So ${fault}, although ${settled} before the read began.`,
    title: 'A stale read',
    weight: 'harm',
    phrases: { fault, settled },
    focus: {
      chain: hasSynced ? 4 : 2,
      effects: false,
      also: [ok],
      settled: ok,
      fault: { type: 'Reply', from, to: read.process },
    },
  };
}

/** An ok that a replaced primary could give only because a backup did not reject it. */
export function ofUnfencedOk({ id, process, detail }: Seen, world: World, past: Trace): Telling | undefined {
  const newest = newestLog(world);
  if (newest === undefined || contains(newest.log, { ...detail, client: process })) return undefined;
  const ack = past.cause(past.cause(past.cause(id)));
  const [backup, old] = [past.from(ack), past.to(ack)].map((lane) => past.lanes[lane]);
  if (past.word(ack) !== 'Ack' || old === newest.id) return undefined;
  const now = `${backup} has stored ${pairText(detail)} for ${old}, the old primary`;
  const fault = `${process} gets an ok`;
  return {
    text: `${now}. So ${fault} for a write that ${newest.id}, the new primary, lacks.`,
    title: 'A write is lost',
    weight: 'harm',
    phrases: { now, fault },
    focus: { chain: 4, effects: false, fault: okFor(detail) },
  };
}

export function ofLossAtTakeover(state: Server, past: Trace): Telling | undefined {
  const lost = lostWrites(state, past);
  const last = lost.at(-1);
  if (last === undefined) return undefined;
  const now = `${state.id} is the new primary`;
  const fault = `it lacks ${writesText(lost)}`;
  const isBlind = state.flaws.includes('promote-behind');
  const cause =
    state.options.ack === 'primary'
      ? 'The old primary said ok without waiting for a backup. '
      : isBlind
        ? 'The monitor took the first server that answered. '
        : '';
  return {
    text: `${cause}${now}, but ${fault}: acknowledged data is lost.`,
    title: 'A write is lost',
    weight: 'harm',
    phrases: { now, fault },
    focus: { chain: isBlind ? 2 : 1, effects: false, also: [okFor(last)], fault: okFor(last) },
  };
}

export function ofReusedEpoch(primary: ProcessId, epoch: number, past: Trace): Telling | undefined {
  const first = stepsIn('promote', past).find(({ detail }) => detail.epoch === epoch);
  if (first === undefined || first.detail.process === primary) return undefined;
  const now = `promoted ${first.detail.process}`;
  const fault = `promotes ${primary}`;
  return {
    text: `${first.process} ${now} in epoch ${epoch}, and forgot that in a crash. Now it ${fault} in epoch ${epoch} too: one epoch has two primaries.`,
    title: 'Two primaries in one epoch',
    weight: 'harm',
    phrases: { now, fault },
    focus: {
      chain: 1,
      effects: false,
      also: [{ type: 'Promote', to: first.detail.process }],
      fault: { type: 'Promote', to: primary },
    },
  };
}

/** A replaced primary commits a write while its successor is at work. */
export function ofSplitBrain({ id, epoch, log, primary }: Server, index: number, world: World): Telling | undefined {
  const entry = entryAt(log, index);
  const rival = statesIn(server, world).find(
    (one) => one.primary === one.id && one.epoch > epoch && isUp(world, one.id),
  );
  if (primary !== id || entry === undefined || rival === undefined || contains(rival.log, { ...entry, index }))
    return undefined;
  const fault = `${id} answers ok to ${pairText(entry)}`;
  return {
    text: `Split brain: ${id} and ${rival.id} both act as the primary. ${fault}, which ${rival.id} does not have.`,
    title: 'Split brain',
    weight: 'harm',
    phrases: { fault },
    focus: {
      chain: 0,
      effects: false,
      also: [{ type: 'Reply', from: [id, rival.id], since: world.at }],
      fault: { type: 'Reply', from: id },
    },
  };
}
