/** The sentence of the moment: who does what now and why, with its numbers. */
import { listOf } from '../../base/words.ts';
import { stateIn, stateOf } from '../../sim/define/kind.ts';
import type { Snapshot, TraceEvent, TrueTime, World } from '../../sim/define.ts';
import { raftProcess } from './machine.ts';
import { majorityOf, type RaftContext } from './state.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const { process } = event;
  if (process === undefined) return undefined;
  const state = () => stateIn(raftProcess, world(), process);
  switch (event.kind) {
    case 'step':
      if (event.name === 'role') return ofRole(event.at, process, event.detail, world);
      if (event.name === 'truncate')
        return state()?.leader === process
          ? `${process} is the leader and removes its own entries from ${event.detail.from} on.`
          : `${process} removes its entries from ${event.detail.from} on: the leader's log has others there.`;
      if (event.name === 'commit') return ofCommit(process, Number(event.detail.index), world());
      return undefined;
    case 'receive':
      if (event.type !== 'RequestVoteReply') return undefined;
      return ofVote(process, event.from, state());
    default:
      return undefined;
  }
}

type Detail = Extract<TraceEvent, { kind: 'step' }>['detail'];

function ofRole(at: TrueTime, process: string, { role, term }: Detail, world: () => World): string | undefined {
  const servers = () => world().processes.filter(({ client }) => !client).length;
  if (role === 'candidate')
    return `${process} timed out and asks for votes in term ${term}. It has 1 of the ${majorityOf(servers())} it needs.`;
  if (role === 'leader') {
    const other = world().processes.find(({ id, snapshot }) => id !== process && leads(snapshot, term));
    return other === undefined
      ? `${process} has the votes of a majority: it is the leader of term ${term}.`
      : `${other.id} leads term ${term}, and now ${process} does too: two leaders in one term.`;
  }
  if (at === 0) return `${servers()} servers wait for a leader. The first whose timer runs out asks for votes.`;
  return undefined;
}

function leads(snapshot: Snapshot, term: unknown): boolean {
  return snapshot.value === 'leader' && stateOf(raftProcess, snapshot)?.term === term;
}

function ofVote(process: string, from: string, state: RaftContext | undefined): string | undefined {
  // The vote that made it leader is told by its new role.
  if (state === undefined || !state.votes.includes(from) || state.leader === process) return undefined;
  const needed = majorityOf(state.self.processes.length);
  return `${from} votes for ${process}. It has ${state.votes.length} of the ${needed} votes it needs.`;
}

/** A commit is news once: when the leader learns of it. */
function ofCommit(process: string, index: number, world: World): string | undefined {
  const state = stateIn(raftProcess, world, process);
  if (state === undefined || state.leader !== process) return undefined;
  const holders = state.self.processes.filter((_, place) => (state.matchIndex[place] ?? 0) >= index);
  const all = state.self.processes.length;
  return holders.length >= majorityOf(all)
    ? `Entry ${index} is on ${listOf(holders)}, a majority of ${all}: it is committed.`
    : `Entry ${index} is only on ${listOf(holders)}, no majority of ${all}. ${process} commits it all the same.`;
}
