/** The parts of a run that claims can read besides states. A history is immutable and shared by all claims. */
import { PersistentVector } from '../../core/base/persistent-vector.ts';
import type { Address } from '../../core/model/scenario.ts';
import type { Operation, TraceEvent } from '../../core/model/trace/trace-event.ts';
import type { LiveWorld } from '../../core/sim/protocol/claims.ts';
import type { Fields } from '../shared/calls.ts';

const MS = 1000;

interface InFlight {
  readonly address: Address;
  readonly message: Fields;
  /** A copy was lost. The message is still in flight only because a reliable link will resend it. */
  readonly isResent?: true;
}

export interface History {
  readonly sent: number;
  readonly steps: PersistentVector<Fields>;
  /** Messages that have neither arrived nor been lost, oldest first. undefined if no claim mentions them. */
  readonly inFlight: readonly InFlight[] | undefined;
  readonly operations: PersistentVector<Operation>;
}

export const NO_HISTORY: History = {
  sent: 0,
  steps: PersistentVector.empty(),
  inFlight: undefined,
  operations: PersistentVector.empty(),
};

/** Every claim observes each event. The first computes the next history, and the others reuse it. */
const successors = new WeakMap<History, { readonly event: TraceEvent; readonly next: History }>();

export function withEvent(history: History, world: LiveWorld, event: TraceEvent): History {
  const cached = successors.get(history);
  if (cached?.event === event) return cached.next;
  const next = historyAfter(history, world, event);
  if (next !== history) successors.set(history, { event, next });
  return next;
}

function historyAfter(history: History, world: LiveWorld, event: TraceEvent): History {
  switch (event.kind) {
    case 'send': {
      const { message, to, type, payload, process = '' } = event;
      const fields = { ...(payload as Fields), type, from: process, to };
      const inFlight = history.inFlight && [...history.inFlight, { address: message, message: fields }];
      return { ...history, sent: history.sent + 1, inFlight };
    }
    case 'receive':
      return without(history, ({ address }) => address === event.message);
    case 'lost': {
      if (history.inFlight === undefined) return history;
      const isThis = ({ address }: InFlight) => address === event.message;
      if (!world.keeps(event.message)) return without(history, isThis);
      return { ...history, inFlight: history.inFlight.map((one) => (isThis(one) ? { ...one, isResent: true } : one)) };
    }
    case 'crash':
      return without(history, ({ message, isResent }) => isResent === true && message.from === event.process);
    case 'step':
      return { ...history, steps: history.steps.push(stepFields(event)) };
    case 'invoke': {
      const request = { ...world.asked(event.operation), invoke: event.at, return: null, result: null };
      return { ...history, operations: history.operations.set(event.operation, { ...request, status: 'unknown' }) };
    }
    case 'respond': {
      const operation = history.operations.get(event.operation);
      const answer = world.answered(event.operation);
      if (operation === undefined || answer === undefined) return history;
      const answered: Operation = { ...operation, ...answer, return: event.at };
      return { ...history, operations: history.operations.set(event.operation, answered) };
    }
    default:
      return history;
  }
}

/** An item of `run.steps`. */
export function stepFields({ detail, name, process = '', at }: Extract<TraceEvent, { kind: 'step' }>): Fields {
  return { ...detail, name, process, at: at / MS };
}

function without(history: History, shouldRemove: (entry: InFlight) => boolean): History {
  return history.inFlight?.some(shouldRemove)
    ? { ...history, inFlight: history.inFlight.filter((entry) => !shouldRemove(entry)) }
    : history;
}
