/** The controller keeps the list of members, and changes it by one server at a time. It never sees a key. */
import type { Effect, ProcessId, Prompt, Reaction } from '../../toolkit.ts';
import { cancelTimer, Queue, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type HashingEvent, send, step } from './messages.ts';
import { type HashingInput, isController, serversOf, setupOf } from './options.ts';
import { type Change, movesOf, type Placement } from './placement.ts';

/** An operator's wish that a server be a member, or not. */
type Order = { readonly type: 'order'; readonly server: ProcessId; readonly isMember: boolean };

export interface Controller extends Pick<HashingInput, 'rules'> {
  readonly placement: Placement;
  readonly servers: readonly ProcessId[];
  readonly resendEvery: number;
  /** The latest one. */
  readonly change: Change;
  /** The servers that still have keys to hand over. */
  readonly givers: readonly ProcessId[];
  readonly orders: Queue<Order>;
}

type Next = Reaction<Controller>;

export const controller = reducer<Controller, HashingEvent | Order | { readonly type: 'resend' }>({
  id: 'controller',
  create: (input: HashingInput) => ({
    ...setupOf(input),
    rules: input.rules,
    servers: serversOf(input.processes),
    resendEvery: input.options.resendEvery,
    givers: [],
    orders: Queue.empty(),
  }),
  start: (state) => [state, askGivers(state)],
  on: {
    order: (state, { server, isMember }) =>
      beginNext({ ...state, orders: state.orders.push({ type: 'order', server, isMember }) }, []),
    resend: (state) => [state, askGivers(state)],
    Moved(state, { from, payload: { epoch } }) {
      if (epoch !== state.change.epoch || !state.givers.includes(from)) return [state, []];
      const givers = state.givers.filter((server) => server !== from);
      return beginNext(
        { ...state, givers },
        givers.length > 0 ? [] : [cancelTimer('resend'), step('changed', { epoch })],
      );
    },
    GetMembers: (state, { from }) => [state, [send(from, 'Members', state.change)]],
  },
});

export function prompts(process: ProcessId, processes: readonly ProcessId[]): readonly Prompt[] {
  return (isController(process) ? serversOf(processes) : []).flatMap((server) => [
    { name: `add${server}`, title: `Add ${server}`, event: { type: 'order', server, isMember: true } },
    { name: `remove${server}`, title: `Remove ${server}`, event: { type: 'order', server, isMember: false } },
  ]);
}

const rule = rulesOver(({ rules }: Controller) => rules, {
  givers: ['number', 'the servers that still have keys to hand over', ({ givers }) => givers.length],
});

export const mayBegin = rule('may-begin', {
  says: 'The change waits until all keys of the last one are handed over.',
  source: 'Lightcone',
  facts: ['givers'],
  is: 'givers = 0',
});

/** An order that changes nothing, or that would leave no member, is dropped. */
function beginNext(start: Controller, earlier: readonly Effect[]): Next {
  let state = start;
  const effects = [...earlier];
  for (let order = state.orders.first; order !== undefined && mayBegin(state); order = state.orders.first) {
    const { server, isMember } = order;
    const { epoch, after: before } = state.change;
    const after = state.servers.filter((one) => (one === server ? isMember : before.includes(one)));
    state = { ...state, orders: state.orders.rest() };
    if (after.length === before.length || after.length === 0) continue;
    const change = { epoch: epoch + 1, before, after };
    const moves = movesOf(state.placement, change);
    state = { ...state, change, givers: before.filter((one) => moves.some(({ from }) => from === one)) };
    effects.push(step('change', { ...change, hashes: moves.length }), ...askGivers(state));
    if (moves.length === 0) effects.push(step('changed', { epoch: change.epoch }));
  }
  return [state, effects];
}

function askGivers({ givers, change, resendEvery }: Controller): readonly Effect[] {
  if (givers.length === 0) return [];
  return [...givers.map((server) => send(server, 'Move', change)), startTimer('resend', resendEvery)];
}
