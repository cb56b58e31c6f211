/** With `expiry=clients`, a waiting client reads the lease record, and times how long its version stays the same. */
import { rulesOver } from '../../toolkit.ts';
import type { Conditional, Of } from './messages.ts';
import { type LeaseInput, type Terms, ttlOf } from './options.ts';

export interface Watched {
  readonly version: number;
  /** The client's monotonic clock when this version first arrived. The holder began to count before that. */
  readonly since: number;
}

interface Watcher extends Terms, Pick<LeaseInput, 'rules'> {
  readonly watched: Watched | null;
}

const rule = rulesOver(({ rules }: Watcher) => rules, {
  holder: ['process', 'the client that the record names'],
  unchangedFor: ['time', 'the time since this client first saw this version, on its own clock'],
  ttl: ['time', 'this client’s time to live', ({ options }) => options.ttl],
  holderTtl: ['time', 'the time to live of the client that the record names'],
});

export const mayTakeOver = rule('may-take-over', {
  says: 'The lease is free, or its record has not changed for a whole time to live.',
  source: 'Amazon DynamoDB Lock Client, acquireLock',
  facts: ['holder', 'unchangedFor', 'ttl', 'holderTtl'],
  is: 'holder = none or unchangedFor > ttl',
});

export function isAvailable(watcher: Watcher, { payload: { holder, version }, reading }: Of<'Record'>): boolean {
  const { watched } = watcher;
  const unchangedFor = watched?.version === version ? reading.monotonic - watched.since : 0;
  return mayTakeOver(watcher, { holder, unchangedFor, holderTtl: ttlOf(watcher, holder) });
}

/** A new version starts the count anew. */
export function noteVersion<State extends Watcher>(state: State, event: Of<'Record' | 'Grant' | 'Renewed'>): State {
  const { version } = event.payload;
  if (version === undefined || version === state.watched?.version) return state;
  return { ...state, watched: { version, since: event.reading.monotonic } };
}

export function ifUnchanged({ watched }: Watcher): Conditional {
  return watched === null ? {} : { expected: watched.version };
}
