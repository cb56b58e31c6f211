/** Reads: by the tail alone, or, with CRAQ, by every server of the chain (Terrace, Freedman: Object Storage on CRAQ, 2009). */
import type { Effect } from '../../core/sim/define.ts';
import { tailOf } from './configuration.ts';
import { type Command, type Of, send, step } from './messages.ts';
import { newestOf } from './objects.ts';
import { isSynced, type Next, placeOf, type ServerState } from './state.ts';
import { answer, committedValue, redirect } from './updates.ts';

/** A server that may have been taken out of the chain without knowing must not answer: the lease says that it was not. */
function mayAnswer(state: ServerState, now: number): boolean {
  return isSynced(state) && (now < state.leaseUntil || state.self.flaws.includes('no-lease'));
}

export function serveRead(state: ServerState, event: Of<'Request'>): Next {
  const { payload, reading } = event;
  const place = placeOf(state);
  const isTail = place === 'tail' || place === 'alone';
  if (!isTail && (place === 'outside' || !state.self.readsAnywhere)) return [state, redirect(state, event)];
  if (!mayAnswer(state, reading.monotonic)) return [state, []];
  const newest = newestOf(state.objects, payload.key);
  const served = state.self.readsAnywhere ? 'local' : 'tail';
  const clean = newest === undefined || newest.seq <= state.acked;
  if (clean || isTail) return [state, give(payload, committedValue(state, payload.key), served)];
  if (state.self.flaws.includes('serve-dirty')) return [state, give(payload, newest, served)];
  return askTail(state, payload);
}

/** CRAQ: an update of this object is on its way; only the tail knows whether it has arrived. */
function askTail(state: ServerState, { key, client, request }: Command): Next {
  const { configuration, asking } = state;
  const tail = tailOf(configuration);
  const query = { epoch: configuration.epoch, key, client, request };
  if (tail === undefined) return [state, []];
  const others = asking.filter((one) => one.client !== client);
  return [{ ...state, asking: [...others, query] }, [step('query', { key }), send(tail, 'Query', query)]];
}

/** As tail: the newest version here is committed. */
export function handleQuery(state: ServerState, { from, payload, reading }: Of<'Query'>): Next {
  const { configuration } = state;
  if (payload.epoch < configuration.epoch) return [state, [send(from, 'Refused', configuration)]];
  const place = placeOf(state);
  const isTail = place === 'tail' || place === 'alone';
  if (payload.epoch > configuration.epoch || !isTail || !mayAnswer(state, reading.monotonic)) return [state, []];
  const { version } = committedValue(state, payload.key);
  return [state, [send(from, 'Version', { ...payload, version })]];
}

/** The tail has that version, so this server, which is before it, has it too. */
export function handleVersion(state: ServerState, { payload, reading }: Of<'Version'>): Next {
  const { client, request, key, version, epoch } = payload;
  const waits = state.asking.some((one) => one.client === client && one.request === request);
  if (!waits || epoch !== state.configuration.epoch || !mayAnswer(state, reading.monotonic)) return [state, []];
  const held = state.objects.versions.get(key)?.get(version - 1);
  const asking = state.asking.filter((one) => one.client !== client);
  return [{ ...state, asking }, give({ key, client, request }, held ?? { version, value: null }, 'tail')];
}

function give(
  { key, client, request }: Pick<Command, 'key' | 'client' | 'request'>,
  { version, value }: { readonly version: number; readonly value: string | null },
  served: 'local' | 'tail',
): readonly Effect[] {
  return [step('read', { key, version, served }), answer({ client, request, result: value })];
}
