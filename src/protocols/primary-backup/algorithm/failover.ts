/**
 * The monitor. When the primary is silent it fences the servers with a new epoch, and promotes the one with the newest
 * log. Logs are compared as in the view change of Viewstamped Replication (Liskov, Cowling 2012, §4.2).
 */
import { chart, type ProcessId, type Reaction } from '../../../core/sim/define.ts';
import { type Message, type Of, type Position, send, step } from './messages.ts';
import { answersNeeded, type Input, type Settings, serversOf } from './options.ts';

type Answer = Position & { readonly server: ProcessId };

export interface Monitor extends Settings {
  readonly servers: readonly ProcessId[];
  /** The servers that it has not dropped, and how often they have changed in this epoch. */
  readonly members: readonly ProcessId[];
  readonly version: number;
  readonly epoch: number;
  /** null during a failover. */
  readonly primary: ProcessId | null;
  /** The answers in the latest failover, in the order of `servers`. */
  readonly answers: readonly Answer[];
}

function create({ processes, options, flaws }: Input): Monitor {
  const servers = serversOf(processes);
  return { options, flaws, servers, members: servers, version: 0, epoch: 1, primary: servers[0] ?? null, answers: [] };
}

export function monitorStorage({ epoch, primary, members, version, flaws }: Monitor): Partial<Monitor> {
  return flaws.includes('forget-epoch') ? { members } : { epoch, primary, members, version };
}

function suspect(state: Monitor): Reaction<Monitor> {
  const epoch = state.epoch + 1;
  return [
    { ...state, epoch, version: 0, primary: null, answers: [] },
    [step('suspect', { process: state.primary ?? '', epoch })],
  ];
}

function fence(state: Monitor): Reaction<Monitor> {
  const silent = state.members.filter((id) => !state.answers.some(({ server }) => server === id));
  return [state, silent.map((to) => send(to, 'Fence', { epoch: state.epoch }))];
}

function noteAnswer(state: Monitor, { from, payload }: Of<'Position'>): Reaction<Monitor> {
  const all = [{ ...payload, server: from }, ...state.answers];
  return [{ ...state, answers: state.members.flatMap((id) => all.find(({ server }) => server === id) ?? []) }, []];
}

/** Positive if the first log is newer. A long log of an old primary loses to a short one of a later primary. */
function compareLogs(one: Position, other: Position): number {
  return one.logEpoch - other.logEpoch || one.length - other.length;
}

/** A log that is at least as new as half of the members' logs has every write that a majority has stored. */
function candidateOf({ answers, members, flaws }: Monitor): ProcessId | undefined {
  const [best] = answers.filter(({ promotable }) => promotable).sort((one, other) => compareLogs(other, one));
  if (best === undefined || flaws.includes('promote-behind')) return best?.server;
  const covered = answers.filter((answer) => compareLogs(best, answer) >= 0);
  return covered.length >= answersNeeded(members.length) ? best.server : undefined;
}

/** If the Promote is lost, no heartbeat comes, and the next failover begins. */
function promote(state: Monitor): Reaction<Monitor> {
  const { epoch, members, options } = state;
  const primary = candidateOf(state);
  if (primary === undefined) return [state, []];
  const promotion = send(primary, 'Promote', options.dropDead ? { epoch, members } : { epoch });
  return [{ ...state, primary }, [step('promote', { process: primary, epoch }), promotion]];
}

/** Only the primary of the current epoch gets here, so a replaced primary can never go on alone. */
function changeMembers(state: Monitor, { from, payload }: Of<'ProposeMembers'>): Reaction<Monitor> {
  const confirmation = send(from, 'Members', payload);
  if (payload.version <= state.version) return [state, [confirmation]];
  const members = state.servers.filter((server) => payload.members.includes(server));
  const dropped = state.members.filter((server) => !members.includes(server));
  const added = members.filter((server) => !state.members.includes(server));
  return [
    { ...state, members, version: payload.version },
    [
      ...(dropped.length === 0 ? [] : [step('drop', { servers: dropped })]),
      ...(added.length === 0 ? [] : [step('readmit', { servers: added })]),
      confirmation,
    ],
  ];
}

export const monitor = chart<Monitor, Message>(create)({
  id: 'monitor',
  delays: { failoverTimeout: (state) => state.options.failoverTimeout, askAgain: (state) => state.options.heartbeat },
  guards: {
    isCurrent: (state, { payload }: Of<'Heartbeat' | 'Position' | 'ProposeMembers'>) => payload.epoch === state.epoch,
    hasNoPrimary: (state) => state.primary === null,
    hasCandidate: (state) => candidateOf(state) !== undefined,
  },
  actions: { suspect, fence, noteAnswer, promote, changeMembers },
  initial: 'watching',
  states: {
    watching: {
      // It has crashed during a failover.
      always: { guard: 'hasNoPrimary', target: 'failing over' },
      after: { failoverTimeout: { target: 'failing over', actions: 'suspect' } },
      on: {
        Heartbeat: { guard: 'isCurrent', target: 'watching', reenter: true },
        ProposeMembers: { guard: 'isCurrent', actions: 'changeMembers' },
      },
    },
    'failing over': {
      entry: 'fence',
      always: { guard: 'hasCandidate', target: 'watching', actions: 'promote' },
      after: { askAgain: { target: 'failing over', reenter: true } },
      on: { Position: { guard: 'isCurrent', actions: 'noteAnswer' } },
    },
  },
});
