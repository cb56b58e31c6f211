/** Which servers may get a request, and which of them does. */
import { drawWithin, type ProcessId, present, unreachable } from '../../toolkit.ts';
import { type Breaker, permits, rule } from './breaker.ts';
import type { Phase, Result } from './messages.ts';
import type { Options, Settings } from './options.ts';

/** What the balancer knows about one server. */
export interface Backend {
  readonly server: ProcessId;
  readonly breaker: Breaker;
  /** Requests that have neither a reply nor a timeout yet. */
  readonly unanswered: number;
  readonly lastResult: Result | null;
  /** How far it is with a planned GC pause. */
  readonly drain: 'draining' | 'collecting' | null;
}

export interface Pool extends Settings {
  readonly backends: readonly Backend[];
}

export function backendOf({ backends }: Pool, server: ProcessId): Backend {
  const found = backends.find((one) => one.server === server);
  return present(found, 'backend');
}

export function withBackend<State extends Pool>(state: State, server: ProcessId, change: Partial<Backend>): State {
  return { ...state, backends: state.backends.map((one) => (one.server === server ? { ...one, ...change } : one)) };
}

export const panics = rule('panics', {
  says: 'If too few breakers are closed, the balancer ignores them all: panic mode.',
  source: 'Envoy, “Panic threshold”',
  facts: ['closed', 'servers', 'panic'],
  is: 'closed < servers * panic / 100',
});

export function isPanic(phases: readonly Phase[], state: Settings): boolean {
  return panics(state, { closed: phases.filter((phase) => phase === 'closed').length, servers: phases.length });
}

export function phasesOf(backends: readonly Backend[]): readonly Phase[] {
  return backends.map(({ breaker }) => breaker.phase);
}

/** The servers that may get a request, beginning at the index `turn`. */
export function candidatesOf(backends: readonly Backend[], turn: number, state: Settings): readonly Backend[] {
  const inTurn = [...backends.slice(turn), ...backends.slice(0, turn)];
  return isPanic(phasesOf(backends), state) ? inTurn : inTurn.filter(({ breaker }) => permits(breaker));
}

/** A server that is away for a GC pause gets a request only if no other can take it. */
export function avoidingDrained(candidates: readonly Backend[]): readonly Backend[] {
  const ready = candidates.filter(({ drain }) => drain === null);
  return ready.length > 0 ? ready : candidates;
}

export function choose(
  candidates: readonly Backend[],
  { policy }: Options,
  seed: number,
  request: number,
): Backend | undefined {
  const anyOf = (among: readonly Backend[], draw: string) =>
    among[drawWithin(seed, `choice/${request}/${draw}`, [0, among.length - 1])];
  switch (policy) {
    case 'leader':
    case 'round-robin':
      return candidates[0];
    case 'random':
      return anyOf(candidates, 'first');
    case 'least-requests':
      return leastBusy(candidates);
    case 'two-choices': {
      const first = anyOf(candidates, 'first');
      const others = candidates.filter((one) => one !== first);
      return leastBusy([first, anyOf(others, 'second')].filter((one) => one !== undefined));
    }
    // Envoy, LeastRequestLoadBalancer with equal weights: both draws are from all candidates.
    case 'two-draws':
      return leastBusy([anyOf(candidates, 'first'), anyOf(candidates, 'second')].filter((one) => one !== undefined));
    default:
      return unreachable(policy);
  }
}

export function prefersIdle({ policy }: Options): boolean {
  return policy === 'least-requests' || policy === 'two-choices' || policy === 'two-draws';
}

/** The first wins a tie. */
function leastBusy(among: readonly Backend[]): Backend | undefined {
  return among.toSorted((a, b) => a.unanswered - b.unanswered)[0];
}
