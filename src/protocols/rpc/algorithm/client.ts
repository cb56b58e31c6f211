/**
 * The client sends each payment again until it has a reply. A retry carries the key of the first try: only that tells the
 * server that it is no new payment.
 */
import type { Effect, Micros, OperationInput, ProcessId, Reaction } from '../../toolkit.ts';
import { cancelTimer, invoke, PersistentMap, Queue, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { brokerOf, serverOf } from './cast.ts';
import { type Of, type Payment, send, step } from './messages.ts';
import type { RpcInput } from './options.ts';

export interface Client extends Pick<RpcInput, 'id' | 'rules'> {
  readonly to: ProcessId;
  /** Straight to a server, or published to a broker. */
  readonly verb: 'Request' | 'Publish';
  readonly blocks: boolean;
  readonly timeout: Micros;
  /** Operations that wait while the client is blocked. */
  readonly queue: Queue<OperationInput>;
  /** Payments without a reply so far, by number. Lost in a crash. */
  readonly open: PersistentMap<Payment>;
  /** Number of the last payment. On stable storage, for keys are made of it. */
  readonly request: number;
  readonly answered: number;
}

type Next = Reaction<Client>;
type Ask = { readonly type: 'ask'; readonly operation: OperationInput };
type Retry = { readonly type: 'retry'; readonly request: number };

function create({ id, processes, options, rules }: RpcInput): Client {
  const broker = brokerOf(processes);
  return {
    id,
    to: broker ?? serverOf(processes),
    verb: broker === undefined ? 'Request' : 'Publish',
    blocks: options.style === 'synchronous',
    timeout: options.timeout,
    queue: Queue.empty(),
    open: PersistentMap.empty(),
    request: 0,
    answered: 0,
    rules,
  };
}

const rule = rulesOver(({ rules }: Client) => rules, {});

export const sendsKey = rule('sends-key', {
  says: 'The payment gets a unique key, which every try carries.',
  source: 'Vitillo 2022, §5.7',
  is: 'true',
});

export const retries = rule('retries', {
  says: 'It sends the payment again after each timeout, until it has a reply.',
  source: 'Vitillo 2022, §5.7',
  is: 'true',
});

/** Begins what can begin: one payment where the client waits for each reply, otherwise all of them. */
function beginNext(state: Client): Next {
  const operation = state.queue.first;
  if (operation === undefined || (state.blocks && isWaiting(state))) return [state, []];
  const request = state.request + 1;
  const payment: Payment = {
    request,
    key: sendsKey(state) ? keyOf(state.id, request) : null,
    account: operation.key,
    amount: operation.value ?? '',
  };
  const begun = { ...state, queue: state.queue.rest(), request, open: state.open.set(String(request), payment) };
  const [next, effects] = beginNext(begun);
  return [next, [invoke(operation), ...sendPayment(begun, payment), ...effects]];
}

function sendPayment(state: Client, payment: Payment): readonly Effect[] {
  const { request } = payment;
  const retry = retries(state) ? [startTimer('retry', state.timeout, { request }, String(request))] : [];
  return [send(state.to, state.verb, payment), ...retry];
}

/** Nobody knows whether the payment was made: to send it again is safe only because of the key. */
function retry(state: Client, { request }: Retry): Next {
  const payment = state.open.get(String(request));
  return [state, payment === undefined ? [] : [step('retry', { request }), ...sendPayment(state, payment)]];
}

/** The first reply counts; replies to further tries find nothing open. */
function handleReply(state: Client, { payload }: Of<'Reply'> | Of<'Confirm'>): Next {
  const { request } = payload;
  if (state.open.get(String(request)) === undefined) return [state, []];
  const open = state.open.delete(String(request));
  const receipt = 'receipt' in payload ? payload.receipt : null;
  const [next, effects] = beginNext({ ...state, open, answered: state.answered + 1 });
  return [
    next,
    [
      cancelTimer('retry', String(request)),
      step('answered', { request, receipt }),
      // Each payment is one operation: their numbers are the same.
      { type: 'respond', params: { result: receipt, status: 'ok', number: request } },
      ...effects,
    ],
  ];
}

export function keyOf(client: ProcessId, request: number): string {
  return `${client}-${request}`;
}

export function isWaiting({ open }: Client): boolean {
  return open.size > 0;
}

/** Oldest first. */
export function openPayments(open: Client['open']): readonly Payment[] {
  return open
    .entries()
    .map(([, payment]) => payment)
    .sort((a, b) => a.request - b.request);
}

export const client = reducer<Client, Ask | Retry | Of<'Reply'> | Of<'Confirm'>>({
  id: 'client',
  create,
  on: {
    ask: (state, { operation }) => beginNext({ ...state, queue: state.queue.push(operation) }),
    retry,
    Reply: handleReply,
    Confirm: handleReply,
  },
});
