/** A server's garbage, and the stop-the-world pause that collects it. */
import { drawWithin, type Reaction, rulesOver, startTimer } from '../../toolkit.ts';
import { BALANCER } from './cast.ts';
import { send, step } from './messages.ts';
import type { Input, Settings } from './options.ts';

export const BLADE = 'Terei and Levy 2015 (Blade)';

export interface Heap extends Settings {
  /** In requests. */
  readonly garbage: number;
  /** The balancer has told it to collect. */
  readonly isPlanned: boolean;
}

type Owner = Heap & { readonly queue: { readonly length: number } };

/** Heaps begin unevenly filled, or round-robin would fill them all at the same time. */
export function createHeap({ id, seed, options, rules }: Input): Heap {
  const garbage = options.gc === 'off' ? 0 : drawWithin(seed, `${id}/garbage`, [0, Math.floor(0.7 * options.heap)]);
  return { options, rules, garbage, isPlanned: false };
}

const rule = rulesOver(({ rules }: Heap) => rules, {
  garbage: ['number', 'the requests whose garbage is in the heap', ({ garbage }) => garbage],
  heap: ['number', 'the requests that fill the heap', ({ options }) => options.heap],
});

export const warns = rule('warns', {
  says: 'If the heap is nearly full, the server warns the balancer.',
  source: `${BLADE}; the threshold is ours`,
  facts: ['garbage', 'heap'],
  is: 'garbage >= heap * 3 / 4',
});

/** Each further request repeats the warning, which may have been lost or ignored. */
export function addGarbage<State extends Heap>(state: State): Reaction<State> {
  if (state.options.gc === 'off') return [state, []];
  const next = { ...state, garbage: state.garbage + 1 };
  return [
    next,
    state.options.gc === 'drained' && !mustCollect(state) && warns(next) ? [send(BALANCER, 'GcWarning', null)] : [],
  ];
}

/** Whether a pause follows the request that is being served. */
export function mustCollect({ options, garbage, isPlanned }: Heap): boolean {
  return options.gc !== 'off' && (isPlanned || garbage + 1 >= options.heap);
}

export function beginPause<State extends Owner>(state: State): Reaction<State> {
  return [
    state,
    [
      step('collect', { waiting: state.queue.length, isPlanned: state.isPlanned }),
      startTimer('gcPause', state.options.gcPause),
    ],
  ];
}

export function endPause<State extends Owner>(state: State): Reaction<State> {
  const report = state.options.gc === 'drained' ? [send(BALANCER, 'Collected', null)] : [];
  return [{ ...state, garbage: 0, isPlanned: false }, [step('collected', { waiting: state.queue.length }), ...report]];
}
