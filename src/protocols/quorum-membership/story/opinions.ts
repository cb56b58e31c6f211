/** What each process thinks of itself, and what the others have voted about it. */
import { type ProcessId, stateOf, type World } from '../../toolkit.ts';
import { member } from '../algorithm/machine.ts';
import { includes } from '../algorithm/messages.ts';
import type { MemberState } from '../algorithm/state.ts';

/** What a process thinks of itself. */
export type Belief = 'acts' | 'waits' | 'rejoins' | 'down' | 'paused';

export interface MemberStatus {
  readonly process: ProcessId;
  readonly belief: Belief;
  /** Who has voted it dead, in the epoch in which it was heard last. */
  readonly against: readonly ProcessId[];
  readonly isDeclaredDead: boolean;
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
