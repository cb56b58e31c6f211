/** Clients, their resolver with its cache, and the name servers from the root down to the authority. */

import type { Card, ClientOperation, ProcessState, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateIn, stateOf } from '../../toolkit.ts';
import { cachedAnswer } from '../algorithm/cache.ts';
import { AUTHORITY, isResolver, ROOT, TOP_LEVEL } from '../algorithm/cast.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { nameServer, recordOf } from '../algorithm/name-server.ts';
import { resolver } from '../algorithm/resolver.ts';
import { hasLostCache } from '../story/tell.ts';

export function scene(world: World, run: RunSoFar): Scene {
  const { processes, clients, workload } = run.scenario;
  const owners = clients.filter(
    (id) =>
      workload.some(({ client }) => client === id) &&
      !workload.some(({ client, op }) => client === id && op === 'read'),
  );
  const cardOf = (process: ProcessState): Card => {
    if (process.client) return dnsClientCard(process, world, run);
    if (isResolver(process.id)) return resolverCard(process, world, run);
    if (process.id === AUTHORITY) return authorityCard(world);
    return {
      tone: 'following',
      idle: stepsIn('store', run.trace, { latest: 1 }).length > 0,
      rows: [{ label: 'refers to', value: process.id === ROOT ? TOP_LEVEL : AUTHORITY }],
    };
  };
  return {
    layout: {
      columns: [
        clients.filter((id) => !owners.includes(id)),
        [...processes.filter(isResolver), ...owners],
        [ROOT, TOP_LEVEL, AUTHORITY],
      ],
    },
    cards: cardsOf(world, cardOf),
  };
}

/** Green while it is what the authority says. */
function addressRow(name: string, value: string | null, world: World): Row {
  return {
    label: name,
    cells: [{ text: value ?? 'no such name', color: value === recordOf(world, name) ? 'green' : 'fault' }],
  };
}

function authorityCard(world: World): Card {
  const records = stateIn(nameServer, world, AUTHORITY)?.records.entries() ?? [];
  const rows = records.slice(0, 3).map(([name, { value }]) => addressRow(name, value, world));
  return { tone: 'following', rows: rows.length > 0 ? rows : [{ label: 'names', value: null }] };
}

function dnsClientCard(client: ProcessState, world: World, { trace }: RunSoFar): Card {
  return clientCard(client, trace, (asked: ClientOperation | undefined) => {
    if (asked === undefined) return [{ label: 'looks up', value: null }];
    if (asked.op !== 'read') return [{ label: `sets ${asked.key}`, value: asked.value }];
    if (asked.answer?.status !== 'ok') return [{ label: 'looks up', value: asked.key }];
    return [addressRow(asked.key, asked.answer.result === null ? null : String(asked.answer.result), world)];
  });
}

/** Shows the entry that it is asked for, or else the one that it gave last. */
function resolverCard({ id, snapshot, status, clock }: ProcessState, world: World, { trace }: RunSoFar): Card {
  const state = status === 'crashed' ? undefined : stateOf(resolver, snapshot);
  const [given] = stepsIn('answer', trace, { process: id, latest: 1 });
  const renewed = Object.keys(state?.searches ?? {}).find((one) => state?.cache.answers.get(one));
  const name = renewed ?? given?.detail.name ?? '';
  const entry = state?.cache.answers.get(name);
  const stored = entry && lastStep('store', trace, ({ process, detail }) => process === id && detail.name === name);
  const [search] = Object.values(state?.searches ?? {});
  const card: Card = { role: 'cache', tone: 'following', note: search && `waits for ${search.server}` };
  if (!state || !entry || !stored) return { ...card, rows: [{ label: 'cached', value: null }] };
  const usable = cachedAnswer(state, name, clock.monotonic);
  if (usable === undefined) {
    const struck: Row = { label: name, cells: [{ text: entry.value ?? 'no such name', style: 'struck' }] };
    return { ...card, rows: [struck, { label: 'TTL', value: 'expired' }] };
  }
  const { ttl } = entry;
  const age = world.at - stored.at;
  const rows = [
    addressRow(name, entry.value, world),
    { label: `true age ${tenths(age)}`, level: Math.min(age, ttl), of: ttl },
    entry.expires
      ? { label: `time left ${tenths(usable.ttl)}`, level: usable.ttl, of: ttl }
      : { label: 'expires', value: 'never' },
  ];
  if (age > ttl) return { ...card, rows, tone: 'fault', note: `kept ${tenths(age - ttl)} too long` };
  if (entry.value !== recordOf(world, name)) return { ...card, rows, tone: 'fault', note: 'gives an old answer' };
  return stored.at === world.at && hasLostCache(id, trace)
    ? { ...card, rows, note: 'refilled after a crash' }
    : { ...card, rows };
}

/** Only 0 shows as 0, so a valid entry has some time left. */
function tenths(micros: number): string {
  return `${(Math.max(Math.sign(micros), Math.round(micros / 1e5)) / 10).toFixed(1)} s`;
}
