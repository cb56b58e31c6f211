/**
 * Whose copies the primary counts. With `dropDead` it proposes the servers that answer it, and the monitor decides.
 * During a change a write needs its copies among both the old and the new members, as in Raft's joint consensus (§6).
 */
import { fewest, type ProcessId, type Reaction } from '../../toolkit.ts';
import { type Of, send } from './messages.ts';
import { copiesNeeded } from './options.ts';
import { rule, type Server } from './state.ts';

/** How many servers of `group` are known to have the log up to `index`. */
export function copiesOf({ id, confirmed }: Server, group: readonly ProcessId[], index: number): number {
  return group.filter((server) => server === id || (confirmed[server] ?? 0) >= index).length;
}

export const mayCommit = rule('may-commit', {
  says: 'Once enough servers have stored a write, it commits the write and answers ok.',
  source: 'Lightcone',
  facts: ['copies', 'needed'],
  is: 'copies >= needed',
});

function hasQuorum(state: Server, group: readonly ProcessId[], index: number): boolean {
  const needed = copiesNeeded(state.options.ack, group.length);
  return mayCommit(state, { copies: copiesOf(state, group, index), needed });
}

/** The fewest copies with which it commits a write. */
export function quorumOf(state: Server): number {
  const needed = copiesNeeded(state.options.ack, state.members.length);
  return fewest(state.members.length, (copies) => mayCommit(state, { copies, needed }));
}

/** A server that has returned counts at once, or it could never catch up under steady writes. */
export function hasEnoughCopies(state: Server, index: number): boolean {
  const { members, proposed, options } = state;
  const groups = options.dropDead ? [members, proposed ?? members, liveServers(state)] : [members];
  return groups.every((group) => hasQuorum(state, group, index));
}

function isLive({ unanswered, members, options }: Server, backup: ProcessId): boolean {
  const heartbeats = unanswered[backup];
  if (heartbeats === undefined) return members.includes(backup);
  return (heartbeats - 1) * options.heartbeat < options.failoverTimeout;
}

function liveServers(state: Server): readonly ProcessId[] {
  return [state.id, ...state.peers.filter((peer) => isLive(state, peer))];
}

export function noteAlive(state: Server, { from }: Of<'Ack'>): Reaction<Server> {
  return [state.options.dropDead ? { ...state, unanswered: { ...state.unanswered, [from]: 0 } } : state, []];
}

/** Runs at each heartbeat. A proposal is resent until it is confirmed, because the monitor may have accepted it. */
export function reviewMembers(state: Server): Reaction<Server> {
  if (!state.options.dropDead) return [state, []];
  const { peers, monitor, epoch, version } = state;
  const unanswered = { ...state.unanswered };
  for (const peer of peers) if (isLive(state, peer)) unanswered[peer] = (unanswered[peer] ?? 0) + 1;
  const proposed = state.proposed ?? nextMembers({ ...state, unanswered });
  return [
    { ...state, unanswered, proposed },
    proposed === null ? [] : [send(monitor, 'ProposeMembers', { epoch, version: version + 1, members: proposed })],
  ];
}

/** A failover asks only the members, so the new ones need enough copies of every write that may be acknowledged. */
function nextMembers(state: Server): readonly ProcessId[] | null {
  const { members, commit, inherited } = state;
  const live = liveServers(state);
  const isSame = live.length === members.length && live.every((server) => members.includes(server));
  return !isSame && hasQuorum(state, live, Math.max(commit, inherited)) ? live : null;
}

export function adoptMembers(state: Server, { payload: { members, version } }: Of<'Members'>): Reaction<Server> {
  return [version > state.version ? { ...state, members, version, proposed: null } : state, []];
}
