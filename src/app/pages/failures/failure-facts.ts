/** Labels and addresses for famous failures. */
import * as strings from '#strings/failures.ts';
import type { FailureKind } from '../../../teach/lesson/failure.ts';

export const FAILURES = { title: strings.famousFailures, address: '#/failures' } as const;

export const KINDS: Readonly<Record<FailureKind, { readonly one: string; readonly many: string }>> = {
  outage: { one: strings.outage, many: strings.outages },
  bug: { one: strings.bug, many: strings.bugs },
  'known limit': { one: strings.knownLimit, many: strings.knownLimits },
};

export function failureAddress(id: string): string {
  return `#/failure/${id}`;
}
