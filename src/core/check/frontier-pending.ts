/** The operations without a response in the online linearizability check (`frontier.ts`). */
import { PersistentVector } from '../base/persistent-vector.ts';
import type { OperationInput } from '../model/trace/trace-event.ts';

export interface Pending {
  readonly operation: number;
  readonly input: OperationInput;
  /** The client has moved on, so no response will come. */
  readonly abandoned: boolean;
}

/** Abandoned operations pile up during an outage, so they are kept apart from the few that each event scans. */
export interface GivenUp {
  /** In order of invocation, so that `verify` sees equal sets as equal states. */
  readonly calls: PersistentVector<Pending>;
  readonly areAllWrites: boolean;
}

export const NONE_GIVEN_UP: GivenUp = { calls: PersistentVector.empty(), areAllWrites: true };

export function withGivenUp(givenUp: GivenUp, call: Pending): GivenUp {
  const added = { ...call, abandoned: true };
  let calls = givenUp.calls.push(added);
  for (let index = calls.length - 2; index >= 0; index -= 1) {
    const other = calls.get(index);
    if (other === undefined || other.operation < call.operation) break;
    calls = calls.set(index + 1, other).set(index, added);
  }
  return { calls, areAllWrites: givenUp.areAllWrites && call.input.op === 'write' };
}

export function withoutGivenUp({ calls }: GivenUp, operation: number): GivenUp {
  return calls
    .slice(0)
    .filter((call) => call.operation !== operation)
    .reduce(withGivenUp, NONE_GIVEN_UP);
}
