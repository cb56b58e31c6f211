/** A node works on its latest order. It keeps its part of the computation only in memory. */
import { type Reaction, reducer, startTimer } from '../../toolkit.ts';
import { type Of, type Order, send, step, timeFor } from './messages.ts';
import { COORDINATOR, type Input, type Options } from './options.ts';

interface Node {
  readonly options: Options;
  readonly current: Order | null;
  /** The highest number of an order so far. */
  readonly latest: number;
  /** After a crash it must load a checkpoint first. Independent tasks need no state. */
  readonly lacksState: boolean;
}

function begin(state: Node, { payload: order }: Of<'Order'>): Reaction<Node> {
  const { number, activity } = order;
  if (activity === 'ping') return [state, [send(COORDINATOR, 'Done', { number })]];
  if (number <= state.latest || (state.lacksState && activity !== 'load')) return [state, []];
  return [
    { ...state, current: order, latest: number },
    [step('begin', order), startTimer('work', timeFor(activity, state.options))],
  ];
}

function finish(state: Node): Reaction<Node> {
  const done = { number: state.latest };
  return [{ ...state, current: null, lacksState: false }, [step('finish', done), send(COORDINATOR, 'Done', done)]];
}

export const node = reducer<Node, Of<'Order'> | { readonly type: 'work' }>({
  id: 'node',
  create: ({ options, incarnation }: Input) => ({
    options,
    current: null,
    latest: 0,
    lacksState: incarnation > 0 && options.recovery === 'restart',
  }),
  on: { Order: begin, work: finish },
});
