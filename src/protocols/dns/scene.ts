/** Clients, their resolver with its cache, and the name servers from the root down to the authority. */

import { type ProcessState, type RunSoFar, stateIn, stateOf, type World } from '../../core/sim/define.ts';
import { type Card, type ClientOperation, cardsOf, clientCard, type Row, type Scene } from '../../draw/scene/parts.ts';
import { cachedAnswer, EMPTY_CACHE, nearestServer } from './cache.ts';
import { AUTHORITY, isResolver, ROOT, TOP_LEVEL } from './cast.ts';
import { stepsIn } from './messages.ts';
import { nameServer } from './name-server.ts';
import { resolver } from './resolver.ts';
import { recordOf } from './tell.ts';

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

/** Of its cache: the answer that it stored last, and the name server that saves it the way from the root. */
function resolverCard({ id, snapshot, status, clock }: ProcessState, world: World, { trace }: RunSoFar): Card {
  const { cache = EMPTY_CACHE } = (status === 'crashed' ? undefined : stateOf(resolver, snapshot)) ?? {};
  const { name = '', ttl = 0 } = stepsIn('store', trace, { process: id, latest: 1 })[0]?.detail ?? {};
  const entry = cachedAnswer(cache, name, clock.monotonic);
  const nearest = nearestServer(cache, clock.monotonic);
  const server = { label: 'next asks', value: nearest };
  if (entry === undefined)
    return {
      rows: [{ label: 'address', value: null }, { label: 'TTL', value: null }, server],
      role: 'cache',
      tone: 'following',
    };
  const left = entry.until - clock.monotonic;
  const isOld = entry.value !== recordOf(world, name);
  return {
    tone: isOld ? 'fault' : 'following',
    role: 'cache',
    rows: [
      { ...addressRow(name, entry.value, world), label: name },
      Number.isFinite(left)
        ? { label: `TTL ${(left / 1e6).toFixed(1)} s`, level: left, of: ttl }
        : { label: 'expires', value: 'never' },
      server,
    ],
    note: isOld ? 'gives an old answer' : undefined,
  };
}
