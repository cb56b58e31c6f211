/** The coordinator keeps the nodes in step and stores their checkpoints, or else hands out independent tasks. */
import type { ProcessId, Reaction, World } from '../../toolkit.ts';
import { andThen, cancelTimer, present, reducer, rulesOver, startTimer, stateIn } from '../../toolkit.ts';
import { type Activity, type Of, type Order, send, step, timeFor } from './messages.ts';
import { COORDINATOR, type Input, nodesOf, SOURCE } from './options.ts';

export interface Coordinator extends Pick<Input, 'options' | 'rules'> {
  readonly nodes: readonly ProcessId[];
  /** The unanswered orders: at most one for each node. */
  readonly orders: readonly (Order & { readonly node: ProcessId })[];
  /** The number of the latest order. */
  readonly number: number;
  /** The finished tasks. Those of one step count together. */
  readonly tasks: number;
  /** The last step that every node has saved. */
  readonly checkpoint: number;
}

type Next = Reaction<Coordinator>;
type Timeout = { readonly type: 'timeout'; readonly node: ProcessId };

/** Keeps the numbers after a restart above all earlier ones. */
const ORDERS_PER_LIFE = 10_000_000;

export const coordinator = reducer<Coordinator, Of<'Done'> | Timeout>({
  id: 'coordinating',
  create: (input: Input) => ({
    options: input.options,
    rules: input.rules,
    nodes: nodesOf(input),
    orders: [],
    number: input.incarnation * ORDERS_PER_LIFE,
    tasks: 0,
    checkpoint: 0,
  }),
  start(state, { incarnation }) {
    if (isDone(state)) return [state, []];
    if (incarnation === 0) return andThen([state, [step('start', { tasks: totalOf(state) })]], proceed);
    return isInStep(state) ? rollBack(state, null) : andThen(withTasks(state, state.tasks), proceed);
  },
  on: { Done: handleDone, timeout: handleTimeout },
});

export function coordinatorIn(world: World): Coordinator {
  return present(stateIn(coordinator, world, COORDINATOR), 'coordinator');
}

export function totalOf({ options, nodes }: Coordinator): number {
  return options.steps * nodes.length;
}

export function isDone(state: Coordinator): boolean {
  return state.tasks >= totalOf(state);
}

export function isInStep({ options }: Coordinator): boolean {
  return options.recovery === 'restart';
}

function stepsDone({ tasks, nodes }: Coordinator): number {
  return tasks / nodes.length;
}

const rule = rulesOver(({ rules }: Coordinator) => rules, {
  unsaved: ['number', 'the steps finished since the last checkpoint', (state) => stepsDone(state) - state.checkpoint],
  interval: ['number', 'the steps between checkpoints', ({ options }) => options.checkpointEvery],
});

export const checkpointDue = rule('checkpoint-due', {
  says: 'Enough steps have passed since the last checkpoint.',
  source: SOURCE,
  facts: ['unsaved', 'interval'],
  is: 'unsaved >= interval',
});

function handleDone(before: Coordinator, { from, payload }: Of<'Done'>): Next {
  const order = before.orders.find(({ node, number }) => node === from && number === payload.number);
  if (order === undefined) return [before, []];
  const state = { ...before, orders: before.orders.filter((one) => one !== order) };
  const answered: Next = [state, [cancelTimer('timeout', from)]];
  if (isInStep(state) && state.orders.length > 0) return answered;
  return andThen(answered, (now) => complete(now, order.activity, from));
}

function complete(state: Coordinator, activity: Activity, node: ProcessId): Next {
  const position = { step: stepsDone(state) };
  if (activity === 'ping') return andThen([state, [step('rejoin', { node })]], proceed);
  if (activity === 'load') return andThen([state, [step('continue', position)]], proceed);
  if (activity === 'save')
    return andThen([{ ...state, checkpoint: position.step }, [step('checkpoint', position)]], proceed);
  return andThen(withTasks(state, state.tasks + (isInStep(state) ? state.nodes.length : 1)), (now) => {
    if (isDone(now)) return end(now);
    return isInStep(now) && checkpointDue(now) ? give(now, now.nodes, 'save', stepsDone(now)) : proceed(now);
  });
}

function proceed(state: Coordinator): Next {
  const { nodes, orders, tasks } = state;
  if (isInStep(state)) return give(state, nodes, 'compute', stepsDone(state) + 1);
  const left = totalOf(state) - tasks - orders.filter(({ activity }) => activity === 'compute').length;
  const free = nodes.filter((id) => orders.every(({ node }) => node !== id));
  return give(state, free.slice(0, left), 'compute', null);
}

function end(state: Coordinator): Next {
  const cancels = state.orders.map(({ node }) => cancelTimer('timeout', node));
  return [{ ...state, orders: [] }, [...cancels, step('end', { tasks: state.tasks })]];
}

export const reassigns = rule('reassigns', {
  says: 'The next free node gets that task. All finished tasks are kept.',
  source: 'Dean and Ghemawat 2004, §3.3',
  is: 'true',
});

function handleTimeout(state: Coordinator, { node }: Timeout): Next {
  const order = present(
    state.orders.find((one) => one.node === node),
    'order',
  );
  const silence = { node, number: order.number };
  const waiting: Next = [state, [step('wait', silence)]];
  const ping = (now: Coordinator) => give(now, [node], 'ping', null);
  if (order.activity === 'ping') return ping(state);
  if (order.activity === 'load') return andThen(waiting, (now) => give(now, [node], 'load', order.step));
  if (isInStep(state)) return rollBack(state, node);
  return reassigns(state) ? andThen([state, [step('exclude', silence)]], [ping, proceed]) : waiting;
}

export const goesBack = rule('goes-back', {
  says: 'The job goes back to the step of that checkpoint.',
  source: SOURCE,
  is: 'true',
});

function rollBack(state: Coordinator, node: ProcessId | null): Next {
  const { nodes, number, checkpoint } = state;
  const from = stepsDone(state);
  const to = from === checkpoint || goesBack(state) ? checkpoint : from;
  return andThen(
    [state, [step('rollback', { node, number, from, to })]],
    [(now) => withTasks(now, to * nodes.length), (now) => give(now, nodes, 'load', checkpoint)],
  );
}

function withTasks(state: Coordinator, tasks: number): Next {
  return [{ ...state, tasks }, [step('progress', { tasks })]];
}

/** The order replaces any earlier one of these nodes. */
function give(state: Coordinator, nodes: readonly ProcessId[], activity: Activity, position: number | null): Next {
  const order = { number: state.number + 1, activity, step: position };
  const wait = timeFor(activity, state.options) + state.options.timeout;
  const others = state.orders.filter(({ node }) => !nodes.includes(node));
  return [
    { ...state, number: order.number, orders: [...others, ...nodes.map((node) => ({ ...order, node }))] },
    nodes.flatMap((node) => [send(node, 'Order', order), startTimer('timeout', wait, { node }, node)]),
  ];
}
