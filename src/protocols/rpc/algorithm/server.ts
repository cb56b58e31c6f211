/** The server books payments. Entry and key are written in one go, so that a crash leaves both or neither. */
import type { Effect, ProcessId, Range, Reaction } from '../../toolkit.ts';
import { drawWithin, PersistentMap, PersistentVector, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Of, type Payment, send, step } from './messages.ts';
import type { RpcInput } from './options.ts';

export interface Entry {
  readonly client: ProcessId;
  readonly request: number;
  readonly account: string;
  readonly amount: string;
}

/** On disk before any reply leaves. */
interface Stable {
  readonly ledger: PersistentVector<Entry>;
  /** By idempotency key: the entry that was made. */
  readonly keys: PersistentMap<number>;
}

interface Job {
  readonly client: ProcessId;
  readonly payment: Payment;
  /** The broker and its number for the message; null: requested by the client itself. */
  readonly delivery: { readonly from: ProcessId; readonly number: number } | null;
}

export interface Server extends Stable, Pick<RpcInput, 'seed' | 'rules'> {
  readonly work: Range;
  /** Under way, by number; all at once, as threads would. */
  readonly jobs: PersistentMap<Job>;
  /** Jobs begun in this life. */
  readonly begun: number;
  /** Where its chance is drawn from: anew after each restart. */
  readonly address: string;
}

type Next = Reaction<Server>;
type Work = { readonly type: 'work'; readonly job: number };

function create({ id, seed, options, rules, incarnation }: RpcInput): Server {
  const stored: Stable = { ledger: PersistentVector.empty(), keys: PersistentMap.empty() };
  const address = `${id}/work/${incarnation}`;
  return { seed, work: options.work, jobs: PersistentMap.empty(), begun: 0, address, ...stored, rules };
}

const rule = rulesOver(({ rules }: Server) => rules, {
  key: ['text', 'the key of this payment'],
  storedKey: ['text', 'the stored key that equals it'],
  amount: ['text', 'the amount of this payment'],
  lastAmount: ['text', 'the amount booked last', ({ ledger }) => ledger.get(ledger.length - 1)?.amount ?? null],
});

export const keepsKeys = rule('keeps-keys', {
  says: 'The server’s keys stay on disk, like its ledger.',
  source: 'Vitillo 2022, §5.7',
  is: 'true',
});

export function serverStorage(state: Server): Stable {
  return { ledger: state.ledger, keys: keepsKeys(state) ? state.keys : PersistentMap.empty() };
}

export const booksFirst = rule('books-first', {
  says: 'It replies only when the work is done.',
  source: 'Kleppmann 2017, ch. 11',
  is: 'true',
});

/** Whether the payment is a copy is looked at when it is booked, for two may be under way. */
function beginJob(state: Server, job: Job): Next {
  const number = state.begun + 1;
  const length = drawWithin(state.seed, `${state.address}/${number}`, state.work);
  const early = booksFirst(state) ? [] : [reply(job, null)];
  return [
    { ...state, begun: number, jobs: state.jobs.set(String(number), job) },
    [startTimer('work', length, { job: number }, String(number)), ...early],
  ];
}

export const isCopy = rule('is-copy', {
  says: 'The payment is a copy of one that it has booked.',
  source: 'Vitillo 2022, §5.7',
  facts: ['key', 'storedKey', 'amount', 'lastAmount'],
  is: 'storedKey != none',
});

/** A known key has been paid for: its entry is named again. Otherwise the payment is booked, and then answered. */
function book(state: Server, { job: number }: Work): Next {
  const job = state.jobs.get(String(number));
  if (job === undefined) return [state, []];
  const jobs = state.jobs.delete(String(number));
  const { client, payment } = job;
  const { key, request, account, amount } = payment;
  const replyWith = (receipt: number) => (booksFirst(state) ? [reply(job, receipt)] : []);
  const before = key === null ? undefined : state.keys.get(key);
  if (isCopy(state, { key, storedKey: before === undefined ? null : key, amount })) {
    const receipt = before ?? state.ledger.length;
    return [{ ...state, jobs }, [step('repeat', { client, request, receipt }), ...replyWith(receipt)]];
  }
  const ledger = state.ledger.push({ client, request, account, amount });
  const receipt = ledger.length;
  const keys = key === null ? state.keys : state.keys.set(key, receipt);
  return [
    { ...state, jobs, ledger, keys },
    [step('book', { client, request, receipt, account, amount }), ...replyWith(receipt)],
  ];
}

function reply({ client, payment, delivery }: Job, receipt: number | null): Effect {
  if (delivery !== null) return send(delivery.from, 'Ack', { number: delivery.number });
  return send(client, 'Reply', { request: payment.request, receipt });
}

export const server = reducer<Server, Of<'Request'> | Of<'Deliver'> | Work>({
  id: 'server',
  create,
  on: {
    Request: (state, { from, payload }) => beginJob(state, { client: from, payment: payload, delivery: null }),
    Deliver: (state, { from, payload: { number, client, payment } }) =>
      beginJob(state, { client, payment, delivery: { from, number } }),
    work: book,
  },
});
