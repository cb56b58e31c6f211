/** Which place a command gets, and what the replicas make of the log. */

import type { Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { stateIn, stateOf, statesIn } from '../../../core/sim/define.ts';
import { tellRetry } from '../../common/retries.ts';
import {
  type Applied,
  type Command,
  commandText,
  type Entries,
  nameOf,
  stepOf,
  stepsIn,
} from '../algorithm/messages.ts';
import { type Replica, replica } from '../algorithm/replica.ts';
import { digestOf } from '../algorithm/state-machine.ts';
import { BEHIND, shownState } from '../figures/scene.ts';
import * as strings from '../strings.ts';

/** So many entries are enough to show an order. Later ones repeat the idea. */
const FIRST_ENTRIES = 3;
/** How many of the latest steps a step is compared with. */
const RECALLED = 100;
const ARRIVAL = { chain: 1, effects: false };

export function tell(
  event: TraceEvent,
  world: () => World,
  { faults, flaws }: Scenario,
  past: Trace,
): Telling | undefined {
  if (event.kind === 'lost') return ofLoss(past.cause(event.id), world, past);
  if (event.kind === 'receive' && event.type === 'Entries' && !flaws.includes('apply-as-they-come'))
    return ofGap(event.process ?? '', Object(event.payload).after, world());
  const step = stepOf(event);
  if (step === undefined || step.name === 'give-up') return tellRetry(event, world, past);
  const { process, name, detail } = step;
  const { index } = detail;
  if (name === 'append') {
    const entry = stateIn(replica, world(), process)?.log.get(index - 1);
    return (
      entry && {
        text: (past.steps('append').length > index ? strings.reusesIndex : strings.putsAtIndex)(
          process,
          commandText(entry),
          index,
        ),
        title: strings.indexGiven(index),
        weight: index <= FIRST_ENTRIES ? 'turn' : 'detail',
        focus: { effects: false, also: [{ type: 'Entries', from: process, since: event.at }], key: 'Entries' },
      }
    );
  }
  const harm = ofHarm(process, detail, past);
  if (harm !== undefined) return { focus: ARRIVAL, ...harm, weight: 'harm' };
  if (detail.replayed && flaws.includes('operation-reads-local-clock')) return undefined;
  if (detail.replayed)
    return {
      text: strings.replays(process, index),
      title: strings.replay,
      weight: 'key',
      focus: ARRIVAL,
      covers: restartOf(process),
    };
  if (!detail.effective)
    return {
      text: (isRepeat(process, detail, past) ? strings.changesNothing : strings.isOutdated)(
        process,
        detail.what,
        index,
      ),
      title: strings.retrySkipped,
      weight: 'key',
      focus: retryFocus(detail.command, past),
    };
  const replicas = running(world());
  const late = replicas.find(({ applied }) => applied === index - BEHIND);
  if (late === undefined || flaws.length > 0 || statesIn(replica, world())[0]?.applied !== index)
    return ofLevel(index, replicas, faults.length === 0);
  return {
    text: strings.fallsBehind(late.id, BEHIND),
    title: strings.titleBehind(late.id),
    weight: 'key',
    focus: { chain: 0, effects: false },
  };
}

function ofLoss(send: number, world: () => World, past: Trace): Telling | undefined {
  const sequencer = send >= 0 && past.word(send) === 'Order' ? world().processes[0] : undefined;
  if (sequencer?.status !== 'crashed') return undefined;
  return { text: strings.sequencerIsDown(sequencer.id), title: strings.noSequencer, weight: 'harm' };
}

/** Compares the step with what was applied before it. */
function ofHarm(
  who: string,
  { index, command, what, effective, log, state, replayed }: Applied,
  past: Trace,
): Telling | undefined {
  const earlier = stepsIn('apply', past, { latest: RECALLED });
  const title = strings.replicasDiffer;
  const first = earlier.find(({ detail }) => detail.index === index);
  if (first !== undefined && first.detail.command !== command) {
    if (who === past.lanes[0] && past.steps('append').length > index)
      return { title, text: strings.reusesIndex(who, what, index) };
    // Two requests can read the same.
    const [ours, theirs] = first.detail.what === what ? [command, first.detail.command] : [what, first.detail.what];
    const missing = { type: 'Entries', where: ({ after }: Entries) => after === index - 1 };
    return {
      title,
      text: strings.appliesAnother(who, ours, index, first.process, theirs),
      focus: { ...ARRIVAL, missing },
    };
  }
  if (first?.detail.log === log && first.detail.state !== state)
    return replayed
      ? { title, text: strings.replaysWithClock(who), covers: restartOf(who) }
      : { title, text: strings.readsOwnClock(who) };
  return effective && isRepeat(who, { command, index }, past)
    ? { title: strings.appliedTwice, text: strings.appliesAgain(who, what, index), focus: retryFocus(command, past) }
    : undefined;
}

function restartOf(process: string): Telling['covers'] {
  return (fault) => fault.kind === 'crash' && fault.process === process;
}

/** The way of the repeated request, and the reply to the first one. */
function retryFocus(command: string, past: Trace): Telling['focus'] {
  const where = ({ request }: Command, _: string, client: string) => nameOf({ client, request }) === command;
  return { chain: 2, effects: false, also: [{ type: 'Reply', until: past.at(past.length - 1) - 1, where }] };
}

function isRepeat(process: string, { command, index }: Pick<Applied, 'command' | 'index'>, past: Trace): boolean {
  return stepsIn('apply', past, { process, latest: RECALLED }).some(
    ({ detail }) => detail.effective && detail.command === command && detail.index < index,
  );
}

export function running({ processes }: World): readonly Replica[] {
  return processes.flatMap(({ status, snapshot }) => (status === 'crashed' ? [] : (stateOf(replica, snapshot) ?? [])));
}

/** Told once all running replicas have applied the index. */
function ofLevel(index: number, replicas: readonly Replica[], isCalm: boolean): Telling | undefined {
  const [first] = replicas;
  if (first === undefined || replicas.length < 2 || replicas.some(({ applied }) => applied !== index)) return undefined;
  const names = replicas.map(({ id }) => id);
  const differing = { title: strings.replicasDiffer, weight: 'detail', focus: ARRIVAL } as const;
  if (replicas.some(({ logDigest }) => logDigest !== first.logDigest))
    return { ...differing, text: strings.ordersDiffer(names, index) };
  if (new Set(replicas.map(({ state }) => digestOf(state))).size > 1)
    return { ...differing, text: strings.statesDiffer(names) };
  const settled = shownState(first) || strings.emptyState;
  const last = first.log.get(index - 1);
  const where = (command: Command) => last !== undefined && nameOf(command) === nameOf(last);
  const also = [
    { type: 'Request', where },
    { type: 'Order', where },
  ];
  return {
    text: strings.allAgree(settled),
    title: strings.replicasAgree,
    weight: index < FIRST_ENTRIES ? 'detail' : isCalm ? 'key' : 'turn',
    phrases: { settled },
    focus: { ...ARRIVAL, also, counted: { type: 'Entries', to: names } },
  };
}

/** Entries arrive before an earlier one. */
function ofGap(process: string, after: number, world: World): Telling | undefined {
  const length = stateIn(replica, world, process)?.log.length ?? after;
  if (after <= length) return undefined;
  return { text: strings.ignoresEntry(process, after + 1, length + 1), title: strings.titleGap, focus: ARRIVAL };
}
