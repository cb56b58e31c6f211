/** With `expiry=clients`, the store ends no lease. It keeps one record, which clients read and compare-and-swap. */

import { present, rulesOver } from '../../toolkit.ts';
import { type Of, type StoreEvent, send, step } from './messages.ts';
import { ttlOf } from './options.ts';
import { deny, mayRelease, mayRenew, release, type StoreContext, type StoreOutcome, tokenFor } from './store.ts';

const rule = rulesOver(({ rules }: StoreContext) => rules, {
  expected: ['number', 'the version of the record that the client expects'],
  version: ['number', 'the version of the record', ({ version }) => version],
});

export const maySwap = rule('may-swap', {
  says: 'The record still has the version that the client expects.',
  source: 'Amazon DynamoDB Lock Client, its conditional writes',
  facts: ['expected', 'version'],
  is: 'expected = version',
});

export function showRecord(context: StoreContext, { from, payload: { request } }: Of<'Lookup'>): StoreOutcome {
  const { holder, version } = context;
  return [context, [send(from, 'Record', { request, holder, version })]];
}

export function swap(context: StoreContext, event: StoreEvent): StoreOutcome {
  const isAllowed = meetsCondition(context, event);
  const version = context.version + 1;
  if (event.type === 'Release') return isAllowed ? release({ ...context, version }, event) : [context, []];
  const { from, payload, reading } = event;
  const { request } = payload;
  const isNew = event.type === 'Acquire';
  if (!isAllowed) return [context, deny(context, from, request, isNew ? context.token : event.payload.token)];
  const next = isNew ? { ...context, holder: from, token: tokenFor(context, event) } : context;
  const { holder, token } = next;
  const ttl = ttlOf(context, holder);
  const reply = send(from, isNew ? 'Grant' : 'Renewed', { request, token, ttl, until: reading.wall + ttl, version });
  return [{ ...next, version }, [step(isNew ? 'grant' : 'renew', { client: holder, token, ttl }), reply]];
}

/** A renewal and a release compare the holder too. */
function meetsCondition(context: StoreContext, event: StoreEvent): boolean {
  if (!maySwap(context, { expected: present(event.payload.expected, 'expected version') })) return false;
  if (event.type === 'Acquire') return true;
  const isHolder = event.type === 'Renew' ? mayRenew : mayRelease;
  return context.holder !== null && isHolder(context, { client: event.from, token: event.payload.token });
}
