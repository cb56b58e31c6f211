/** What the kinds of famous failure are called. */
import * as strings from '#strings/failures.ts';
import type { FailureKind } from './failure.ts';

export const KINDS: Readonly<Record<FailureKind, { readonly one: string; readonly many: string }>> = {
  outage: { one: strings.outage, many: strings.outages },
  bug: { one: strings.bug, many: strings.bugs },
  'known limit': { one: strings.knownLimit, many: strings.knownLimits },
};
