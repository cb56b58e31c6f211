/** Labels and addresses for famous failures. */
import * as strings from '#strings/failures.ts';

export const FAILURES = { title: strings.famousFailures, address: '#/failures' } as const;

export function failureAddress(id: string): string {
  return `#/failure/${id}`;
}
