/** Maelstrom's availability: the share of operations that succeeded. */
import { count } from '../base/words.ts';
import { type HistoryVerdict, violatedBy } from './verdict.ts';

type WithStatus = { readonly status: string };

/** Unsuccessful operations that a violation names. */
const MAX_NAMED = 3;

export function availabilityOf(operations: readonly WithStatus[]): number {
  return operations.length === 0 ? 1 : operations.filter(hasSucceeded).length / operations.length;
}

/** `required` is a share from 0 to 1. */
export function checkAvailability(operations: readonly WithStatus[], required: number): HistoryVerdict {
  const others = operations.flatMap((operation, index) => (hasSucceeded(operation) ? [] : [index]));
  const share = availabilityOf(operations);
  const found = `${operations.length - others.length} of ${count(operations.length, 'operation')} succeeded (${percentText(share)})`;
  if (share >= required) return { verdict: 'holds', order: [], message: `Available: ${found}.` };
  const goal = required === 1 ? 'all' : percentText(required);
  return violatedBy(others.slice(0, MAX_NAMED), `Not available enough: ${found}, but ${goal} must.`);
}

/** Three decimals keep one failure among 100,000 operations from rounding to 100 %. */
function percentText(share: number): string {
  return `${Number((share * 100).toFixed(share > 0.99 ? 3 : 1))} %`;
}

function hasSucceeded({ status }: WithStatus): boolean {
  return status === 'ok' || status === 'committed';
}
