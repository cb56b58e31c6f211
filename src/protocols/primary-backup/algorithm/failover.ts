/**
 * The monitor. When the primary is silent it fences the servers with a new epoch, and promotes the one with the newest
 * log. Logs are compared as in the view change of Viewstamped Replication (Liskov, Cowling 2012, §4.2).
 */
import { chart, fewest, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import { type Message, type Of, type Position, send, step } from './messages.ts';
import { type Input, type Settings, serversOf, VIEW_CHANGE } from './options.ts';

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

function create({ processes, options, rules }: Input): Monitor {
  const servers = serversOf(processes);
  return { options, rules, servers, members: servers, version: 0, epoch: 1, primary: servers[0] ?? null, answers: [] };
}

const rule = rulesOver(({ rules }: Monitor) => rules, {
  logEpoch: ['number', 'the epoch of this log'],
  length: ['number', 'the length of this log'],
  bestEpoch: ['number', 'the epoch of the best log'],
  bestLength: ['number', 'the length of the best log'],
  logs: ['number', 'the logs seen that are not newer than the best'],
  servers: ['number', 'the servers that are members', ({ members }) => members.length],
});

export const keepsEpoch = rule('keeps-epoch', {
  says: 'The epoch and its primary stay on disk.',
  source: 'Lightcone',
  is: 'true',
});

export function monitorStorage(state: Monitor): Partial<Monitor> {
  const { epoch, primary, members, version } = state;
  return keepsEpoch(state) ? { epoch, primary, members, version } : { members };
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

export const isNewerLog = rule('newer-log', {
  says: 'A log replaces the best one so far if it is newer.',
  source: VIEW_CHANGE,
  facts: ['logEpoch', 'length', 'bestEpoch', 'bestLength'],
  is: 'logEpoch > bestEpoch or logEpoch = bestEpoch and length > bestLength',
});

export const hasEnoughLogs = rule('enough-logs', {
  says: 'It promotes the server with the best log once it has seen half of the logs.',
  source: VIEW_CHANGE,
  facts: ['logs', 'servers'],
  is: 'logs >= servers / 2',
});

export function logsNeeded(state: Monitor): number {
  return fewest(state.members.length, (logs) => hasEnoughLogs(state, { logs }));
}

/** A log that is at least as new as half of the members' logs has every write that a majority has stored. */
function candidateOf(state: Monitor): ProcessId | undefined {
  const beats = ({ logEpoch, length }: Answer, best: Answer) =>
    isNewerLog(state, { logEpoch, length, bestEpoch: best.logEpoch, bestLength: best.length });
  const candidates = state.answers.filter(({ promotable }) => promotable);
  if (candidates.length === 0) return undefined;
  const best = candidates.reduce((soFar, answer) => (beats(answer, soFar) ? answer : soFar));
  const covered = state.answers.filter((answer) => answer.promotable || !beats(answer, best));
  return hasEnoughLogs(state, { logs: covered.length }) ? best.server : undefined;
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
