/** Reads: by the tail alone, or, with CRAQ, by every server of the chain (Terrace, Freedman: Object Storage on CRAQ, 2009). */

import { type RuleChanges, rulesOver } from '../../toolkit.ts';
import { tailOf } from './configuration.ts';
import { type Command, type Of, send, step } from './messages.ts';
import { cleanOf, countVersions, versionAt } from './objects.ts';
import { type Next, POSITION, placeOf, positionIn, rule, SERVERS, type ServerState, successorIn } from './state.ts';
import { answer, redirect } from './updates.ts';

/** Clients follow this rule too, to choose a server. */
const sharedRule = rulesOver((rules: RuleChanges) => rules, {
  position: ['number', POSITION],
  servers: ['number', SERVERS],
});

export const servesReads = sharedRule('serves-reads', {
  says: 'Reads go only to the tail.',
  source: 'Chain Replication §3',
  facts: ['position', 'servers'],
  is: 'position = servers',
});

export function takesReads(state: ServerState): boolean {
  const { self, configuration } = state;
  const place = { position: positionIn(state), servers: configuration.members.length };
  return place.position > 0 && (self.readsAnywhere || servesReads(self.rules, place));
}

export const isCaughtUp = rule('caught-up', {
  says: 'The server answers only when it has caught up in this epoch.',
  source: 'Chain Replication §3, extending a chain',
  facts: ['syncedEpoch', 'myEpoch', 'myLastSeq', 'position', 'servers'],
  is: 'syncedEpoch = myEpoch',
});

export const hasLease = rule('has-lease', {
  says: 'The server answers only while its lease lasts.',
  source: 'Added: Gray, Cheriton: Leases, 1989',
  facts: ['now', 'leaseUntil', 'position', 'servers'],
  is: 'now < leaseUntil',
});

/** A server that may have been taken out of the chain without knowing must not answer: the lease says that it was not. */
function mayAnswer(state: ServerState, now: number): boolean {
  return isCaughtUp(state) && hasLease(state, { now });
}

export const readVersion = rule('read-version', {
  says: 'It picks its newest version of the object.',
  source: 'CRAQ §2.3',
  facts: ['newest', 'clean'],
  gives: 'number',
  is: 'newest',
});

export const isClean = rule('is-clean', {
  says: 'That version is clean.',
  source: 'CRAQ §2.3',
  facts: ['version', 'clean', 'position', 'servers'],
  is: 'version <= clean',
});

export function serveRead(state: ServerState, event: Of<'Request'>): Next {
  const { payload, reading } = event;
  if (!takesReads(state)) return [state, redirect(state, event)];
  if (!mayAnswer(state, reading.monotonic)) return [state, []];
  const { newest, clean } = countVersions(state.objects, payload.key, state.acked);
  if (!state.self.readsAnywhere) return give(state, payload, newest, successorIn(state) ? 'local' : 'tail');
  const version = readVersion(state, { newest, clean });
  return isClean(state, { version, clean }) ? give(state, payload, version, 'local') : askTail(state, payload);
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
  const version = cleanOf(state.objects, payload.key, state.acked)?.version ?? 0;
  return [state, [send(from, 'Version', { ...payload, version })]];
}

export const answerVersion = rule('answer-version', {
  says: 'Then it answers with the version that the tail names.',
  source: 'CRAQ §2.3',
  facts: ['tailVersion', 'newest', 'clean'],
  gives: 'number',
  is: 'tailVersion',
});

/** The tail has that version, so this server, which is before it, has it too. */
export function handleVersion(state: ServerState, { payload, reading }: Of<'Version'>): Next {
  const { client, request, key, version: tailVersion, epoch } = payload;
  const waits = state.asking.some((one) => one.client === client && one.request === request);
  if (!waits || epoch !== state.configuration.epoch || !mayAnswer(state, reading.monotonic)) return [state, []];
  const version = answerVersion(state, { tailVersion, ...countVersions(state.objects, key, state.acked) });
  const asking = state.asking.filter((one) => one.client !== client);
  return give({ ...state, asking }, payload, version, 'tail');
}

function give(
  state: ServerState,
  { key, client, request }: Pick<Command, 'key' | 'client' | 'request'>,
  wanted: number,
  served: 'local' | 'tail',
): Next {
  const { version, value } = versionAt(state.objects, key, wanted) ?? { version: wanted, value: null };
  return [state, [step('read', { key, version, served }), answer({ client, request, result: value })]];
}
