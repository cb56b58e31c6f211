/** The sentence of the moment: what becomes of a write, and each step of a failover. */

import { count, listOf } from '../../../core/base/words.ts';
import {
  type EventId,
  inReach,
  type RunSoFar,
  type Scenario,
  type StepsOf,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import { isForced } from '../../common/store-work.ts';
import { type Monitor, monitor } from '../algorithm/failover.ts';
import { entryAt } from '../algorithm/log.ts';
import { type Of, pairText, payloadAt, stepOf, type steps, stepsIn } from '../algorithm/messages.ts';
import { copiesNeeded } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { ofLossAtTakeover, ofReusedEpoch, ofSplitBrain, ofStaleRead, ofUnfencedOk } from './tell-harm.ts';
import { tellClient } from './work.ts';

type Step = StepsOf<typeof steps>;

const ARRIVAL = { chain: 1, effects: false };

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const { process } = event;
  if (event.kind === 'step' && event.name === 'role' && event.detail.role === 'primary')
    return ofTakeover(stateIn(server, world(), process), Number(event.detail.epoch), past);
  if (event.kind === 'step' && event.name === 'role' && event.detail.role === 'backup') return ofDemotion(event, past);
  if (event.kind === 'send' && event.type === 'Sync')
    return {
      text: `${process} is a backup, so its log may be behind. Before it answers the read, it asks ${event.to} how far the log is committed.`,
      phrases: { now: `asks ${event.to} how far the log is committed` },
      focus: { chain: 1, key: 'Sync' },
      title: `${process} syncs`,
      weight: 'key',
    };
  if (event.kind === 'send' && event.type === 'Rejected') return ofRejection(event, past);
  if (event.kind === 'send' && event.type === 'Mismatch')
    return {
      text: `${process} lacks a part of the log of ${event.to}, and asks for it.`,
      title: `${process} finds a gap`,
      weight: 'detail',
      focus: { chain: 1 },
    };
  const step = stepOf(event);
  if (step === undefined) return tellClient(event, world, past);
  if (step.name === 'seen') {
    if (step.detail.op !== 'read')
      return scenario.flaws.includes('no-fencing') ? ofUnfencedOk(step, world(), past) : undefined;
    const now = `${process} reads ${pairText(step.detail)}`;
    return (
      ofStaleRead(step, world, past) ?? {
        text: `${now}.`,
        title: 'A read',
        phrases: { now },
        focus: { chain: 2, effects: false },
      }
    );
  }
  const state = stateIn(server, world(), process);
  const stall = state && step.name === 'append' ? ofStall(state, pairText(step.detail), world()) : undefined;
  if (stall !== undefined) return stall;
  const split = state && step.name === 'commit' && ofSplitBrain(state, step.detail.index, world());
  if (split) return split;
  const watcher = stateIn(monitor, world(), process);
  return state
    ? ofServer(step, state, scenario.faults.length === 0)
    : watcher && ofMonitor(step, watcher, isForced(scenario, step));
}

export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const answer = payloadAt('Reply', trace, send);
  if (answer?.op === 'write') return `ok for ${pairText(answer)}`;
  const [only, ...others] = payloadAt('Members', trace, send)?.members ?? [];
  if (only && others.length === 0) return 'go on alone';
  const read = payloadAt('SyncReply', trace, send);
  if (read !== undefined) return `up to index ${read.after}`;
  return trace.word(send) === 'Sync' ? 'how far?' : undefined;
}

function ofDemotion({ id, process, detail }: TraceEvent & { kind: 'step' }, past: Trace): Telling | undefined {
  const roles = past
    .steps('role', 0, id)
    .filter((one) => past.lane(one) === past.lane(id))
    .map((one) => Object(past.extra(one)).role);
  if (roles.findLast((role) => role !== 'fenced') !== 'primary' || past.word(past.cause(id)) !== 'Append')
    return undefined;
  const text = `${process}, the old primary, hears from the primary of epoch ${detail.epoch} and becomes its backup.`;
  return { text, title: `${process} is a backup`, focus: ARRIVAL };
}

/** A monitor that forgets its epoch can give the same one to two primaries. */
function ofRejection({ id, process, to, payload }: TraceEvent & { kind: 'send' }, past: Trace): Telling {
  const isOlder = Object(past.extra(past.cause(id))).epoch < Object(payload).epoch;
  return {
    text: `${process} rejects the log of ${to}${isOlder ? ', the primary of an older epoch' : ''}.`,
    title: isOlder ? 'An old epoch is rejected' : 'A log is rejected',
    focus: { chain: 1 },
  };
}

function ofTakeover(state: Server | undefined, epoch: number, past: Trace): Telling | undefined {
  if (state === undefined) return undefined;
  const { id } = state;
  const title = `${id} is primary`;
  const [promotion] = stepsIn('promote', past, { latest: 1 });
  // It may have learned of a later epoch in the same instant.
  if (state.epoch > epoch) return undefined;
  if ((promotion?.detail.epoch ?? 1) > epoch)
    return {
      text: `${id} takes itself for the primary of epoch ${epoch}. It does not know that it was replaced.`,
      title: 'An old primary',
    };
  const isPromoted = epoch > 1 && past.kind(past.cause(past.length - 1)) === 'receive';
  if (!isPromoted) return { text: `${id} acts as the primary: it takes the writes.`, title, weight: 'detail' };
  const now = `${id} is the new primary`;
  const [suspicion] = stepsIn('suspect', past, { latest: 1 });
  const cause =
    suspicion && suspicion.detail.process !== id
      ? `${suspicion.process} has given up on ${suspicion.detail.process}. `
      : '';
  const positions = {
    type: 'Position',
    until: promotion?.at,
    where: (one: Of<'Position'>['payload']) => one.epoch === epoch,
  };
  return (
    ofReusedEpoch(id, epoch, past) ??
    ofLossAtTakeover(state, past) ?? {
      text: `${cause}${now}, in epoch ${epoch}. It has every write that got an ok so far.`,
      title,
      weight: 'key',
      phrases: { now },
      focus: { ...ARRIVAL, also: [positions] },
    }
  );
}

function ofStall({ id, members, options }: Server, write: string, world: World): Telling | undefined {
  const needed = copiesNeeded(options.ack, members.length);
  if (inReach(world, id, members).length >= needed) return undefined;
  const fault = tellObstacles(world, id, members);
  const text = `${id} appends ${write}, but the ok must wait: it needs ${needed === members.length ? 'a copy on every server' : `${needed} copies`}. ${fault}`;
  return { text, title: 'A write waits', weight: 'key', phrases: { fault }, focus: { chain: 1 } };
}

function ofServer({ process: who, name, detail }: Step, state: Server, isCalm: boolean): Telling | undefined {
  switch (name) {
    case 'append': {
      if (state.peers.length === 0) return undefined;
      const now = 'sends a copy to each backup';
      const text = `${who} appends ${pairText(detail)} to its log and ${now}.`;
      return {
        text,
        title: `Write ${detail.index} arrives`,
        weight: detail.index > 2 ? 'detail' : 'turn',
        phrases: { now },
        focus: { chain: 1, key: 'Append' },
      };
    }
    case 'copy': {
      const text = `${who} stores ${count(detail.writes, 'write')} and confirms that to the primary.`;
      return { text, title: 'A backup stores it', weight: isCalm ? 'turn' : 'detail', focus: { chain: 1, key: 'Ack' } };
    }
    case 'commit':
      return ofCommit(state, detail.index, isCalm);
    case 'refuse':
      return {
        text: `${who} has heard from too few backups lately, so it refuses ${pairText(detail)}.`,
        title: 'A write is refused',
        weight: 'key',
        focus: { chain: 1 },
      };
    case 'rollback':
    case 'diverge': {
      const fault = name === 'rollback' ? 'rolls back its log' : 'stops replicating';
      const text = `${who} has ${count(detail.writes, 'write')} that the primary lacks, so it ${fault}.`;
      return {
        text,
        title: name === 'rollback' ? 'Rollback' : 'The logs differ',
        weight: 'key',
        phrases: { fault },
        focus: ARRIVAL,
      };
    }
    case 'hold':
      return {
        text:
          state.primary === who
            ? `${who} holds the read of ${detail.client} until more of its log is committed.`
            : `${who} is behind. It holds the read of ${detail.client} until it has caught up.`,
        title: 'A read waits',
        weight: 'key',
      };
    default:
      return undefined;
  }
}

function ofCommit({ id, options, peers, members, log }: Server, index: number, isCalm: boolean): Telling | undefined {
  const entry = entryAt(log, index);
  if (entry === undefined) return undefined;
  const needed = copiesNeeded(options.ack, members.length);
  const settled = 'answers ok';
  const ok = { type: 'Reply', from: id, to: entry.client };
  const head = { title: `Ok for write ${index}`, weight: isCalm && index === 3 ? 'key' : 'turn' } as const;
  if (members.length === 1 && peers.length > 0) {
    const text = `The monitor has dropped ${listOf(peers)} from the members, so one copy is enough. ${id} commits ${pairText(entry)} alone and ${settled}.`;
    return {
      ...head,
      weight: 'key',
      text,
      phrases: { settled },
      focus: { chain: 1, effects: false, also: [{ type: 'Members', to: id }, ok], key: 'Reply', settled: ok },
    };
  }
  if (needed === 1) {
    const text = `${id} ${options.ack === 'primary' ? 'stores' : 'commits'} ${pairText(entry)} and ${settled}${peers.length === 0 ? '' : ', without waiting for a backup'}.`;
    return { ...head, text, phrases: { settled }, focus: { chain: 1, key: 'Reply', settled: ok } };
  }
  const now = `${needed === members.length ? (needed === 2 ? 'Both' : `All ${needed}`) : `At least ${needed} of ${members.length}`} ${members.length > peers.length ? '' : 'remaining '}servers have stored ${pairText(entry)}`;
  const counted = { type: 'Ack', where: ({ length }: Of<'Ack'>['payload']) => length >= index };
  return {
    ...head,
    text: `${now}. That is enough, so the primary commits it and ${settled}.`,
    phrases: { now, settled },
    focus: { chain: 3, counted, settled: ok },
  };
}

function ofMonitor(
  { process: who, name, detail, at }: Step,
  { flaws, answers, epoch }: Monitor,
  isEarly: boolean,
): Telling | undefined {
  switch (name) {
    case 'suspect': {
      const begins = `It begins epoch ${detail.epoch} and asks the servers how far their logs go.`;
      // A monitor that has forgotten its epoch may hear heartbeats and not count them.
      if (isEarly || flaws.includes('forget-epoch'))
        return { text: `${who} suspects ${detail.process}. ${begins}`, title: 'Failover begins', weight: 'key' };
      const fault = `no heartbeat from ${detail.process}`;
      const missing = { type: 'Heartbeat', from: detail.process, since: at, words: 'no heartbeat' };
      const text = `${who} hears ${fault} in time. ${begins}`;
      return { text, title: 'Failover begins', weight: 'key', phrases: { fault }, focus: { missing } };
    }
    case 'promote': {
      const now = `${who} promotes ${detail.process}`;
      const reason = flaws.includes('promote-behind')
        ? ', which answered first. It compares no logs'
        : ` after it has ${answers.length === 1 ? 'seen' : 'compared'} ${count(answers.length, 'log')}`;
      const counted = { type: 'Position', where: (position: Of<'Position'>['payload']) => position.epoch === epoch };
      return {
        text: `${now}${reason}.`,
        title: 'Promotion',
        phrases: { now },
        focus: { chain: 1, counted, key: 'Promote' },
      };
    }
    case 'drop':
      return {
        text: `${who} drops ${listOf(detail.servers)}: the primary gets no answer. Only the remaining servers count for an ok.`,
        title: 'A server is dropped',
        weight: 'key',
        focus: { chain: 1 },
      };
    case 'readmit':
      return {
        text: `The primary hears from ${listOf(detail.servers)} again, so ${who} updates the members.`,
        title: 'A server is back',
        focus: { chain: 1 },
      };
    default:
      return undefined;
  }
}
