/** What each process thinks of each other one, and what the majority makes of it. */
import { type ProcessId, stateOf, type Trace, type TrueTime, type World } from '../../sim/define.ts';
import { member } from './machine.ts';
import { includes } from './messages.ts';
import type { MemberState } from './state.ts';

export interface Opinion {
  readonly of: ProcessId;
  readonly about: ProcessId;
  readonly votesDead: boolean;
  /** Share of the timeout that is left since the last heartbeat: 1 heard just now, 0 silent for too long. */
  readonly left: number;
}

/** What a process thinks of itself. */
export type Belief = 'acts' | 'waits' | 'rejoins' | 'down' | 'paused';

export interface MemberStatus {
  readonly process: ProcessId;
  readonly belief: Belief;
  /** Who has voted it dead, in the epoch in which it was heard last. */
  readonly against: readonly ProcessId[];
  readonly isDeclaredDead: boolean;
}

/** By `to from`: when a heartbeat last arrived among the first `events`. */
export function lastHeartbeats(trace: Trace, events: number, processes: number): ReadonlyMap<string, TrueTime> {
  const last = new Map<string, TrueTime>();
  for (let id = events - 1; id >= 0 && last.size < processes * (processes - 1); id -= 1) {
    if (trace.kind(id) !== 'receive' || trace.word(id) !== 'Heartbeat') continue;
    const name = `${trace.lanes[trace.lane(id)]} ${trace.lanes[trace.from(id)]}`;
    if (!last.has(name)) last.set(name, trace.at(id));
  }
  return last;
}

export function opinionsOf({ processes, at }: World, last: ReadonlyMap<string, TrueTime>): readonly Opinion[] {
  return processes.flatMap(({ id, snapshot }) => {
    const state = stateOf(member, snapshot);
    if (state === undefined) return [];
    return state.peers.map((about) => {
      const silence = at - (last.get(`${id} ${about}`) ?? 0);
      const left = Math.max(0, 1 - silence / state.options.timeout);
      return { of: id, about, left, votesDead: includes(state.votes, about, epochOf(about, state)) };
    });
  });
}

export function statusesOf({ processes }: World): readonly MemberStatus[] {
  const states = processes.flatMap(({ snapshot }) => stateOf(member, snapshot) ?? []);
  return processes.flatMap(({ id, snapshot, status, client }) => {
    if (client) return [];
    const knowing = (list: 'votes' | 'dead') =>
      states.filter((state) => state.id !== id && includes(state[list], id, epochOf(id, state)));
    const against = knowing('votes').map((state) => state.id);
    const belief = status === 'up' ? beliefOf(snapshot.value) : status === 'crashed' ? 'down' : 'paused';
    return [{ process: id, belief, against, isDeclaredDead: knowing('dead').length > 0 }];
  });
}

function epochOf(process: ProcessId, { heard }: MemberState): number {
  return heard[process]?.epoch ?? 0;
}

function beliefOf(state: unknown): Belief {
  return state === 'member' ? 'acts' : state === 'rejoining' ? 'rejoins' : 'waits';
}
