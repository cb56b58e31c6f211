/** The values of one key at each replica, each with its dot and its vector, and what each client has read. */

import type {
  Card,
  Cell,
  ClientState,
  EventId,
  ProcessId,
  ProcessState,
  RunSoFar,
  Scene,
  World,
} from '../../toolkit.ts';
import { cardsOf, clientCard, clockText, count, isUnchanged, stateOf, statesIn } from '../../toolkit.ts';
import {
  answering,
  type KeyState,
  lastStep,
  type Memory,
  payloadAt,
  type SchemeId,
  stepsIn,
  type Version,
  valuesText,
} from '../algorithm/messages.ts';
import { replica, schemesOf } from '../algorithm/replica.ts';
import { keepsDot, nothing } from '../algorithm/schemes.ts';
import type { Vector } from '../algorithm/vectors.ts';

/** Values that a row holds: the last ones. */
const SHOWN = 20;
/** Clients that fit beside a stack of replicas. */
const BESIDE_STACK = 4;
/** A row's label names the counters of a vector up to this length. */
const NAMED_COUNTERS = 3;
/** Steps that are searched for the latest writes. */
const LOOKED_AT = 60;

/** The key that was written last, in the encoding that answers clients. */
interface Subject extends RunSoFar {
  readonly key: string;
  readonly scheme: SchemeId;
  readonly hasDots: boolean;
}

export function scene(world: World, run: RunSoFar): Scene {
  const [first] = statesIn(replica, world);
  const scheme = (first && schemesOf(first)[0]?.id) ?? 'dotted';
  const hasDots = scheme === 'dotted' && first !== undefined && keepsDot(first.rules);
  const subject = { ...run, key: lastStep('basis', run.trace)?.detail.key ?? 'x', scheme, hasDots };
  const { clients, processes } = run.scenario;
  const side = (parity: number) => clients.filter((_, place) => place % 2 === parity);
  return {
    layout: clients.length > BESIDE_STACK ? { columns: [side(0), processes, side(1)] } : 'stack',
    cards: cardsOf(world, (process) => (process.client ? writerCard(process, subject) : replicaCard(process, subject))),
  };
}

/** A write says what its writer had seen, and a sync which values it brings. */
export function sceneCaption(send: EventId, run: RunSoFar): string | undefined {
  const [state, ...others] = Object.values(payloadAt('Sync', run.trace, send)?.keys ?? {});
  if (state !== undefined && others.length === 0)
    return `sync: ${valuesText(answering(state)?.versions ?? []) || 'nothing'}`;
  const put = payloadAt('Put', run.trace, send);
  if (put === undefined) return undefined;
  const writeOf = (id: string | undefined) => lastStep('basis', run.trace, ({ detail }) => detail.id === id)?.detail;
  const ids = answering(writeOf(put.id)?.basis) ?? [];
  const only = ids.length === 1 ? writeOf(ids[0])?.value : undefined;
  return `${put.key}=${put.value}, saw ${only ?? (ids.length === 0 ? 'nothing' : count(ids.length, 'value'))}`;
}

/** Successive writes get different colours, even if their values are equal. */
function colorOf(id: string): string {
  const [client = 0, request = 0] = id.match(/\d+/g)?.map(Number) ?? [];
  return `write ${client + 3 * request}`;
}

function writerCard(process: ProcessState, subject: Subject): Card {
  // `retryingClient` does not export its machine, so `stateOf` cannot check this.
  const { memory } = process.snapshot.context as ClientState<Memory>;
  const { ids = [], values = [], context } = memory.seen[subject.key]?.[subject.scheme] ?? {};
  const card = clientCard(process, subject.trace);
  if (subject.scenario.clients.length > BESIDE_STACK) return card;
  const read = ids.map((id, index) => ({ text: values[index], color: colorOf(id) })).slice(-SHOWN);
  return {
    ...card,
    rows: [
      ...(card.rows ?? []),
      { label: 'last reply', cells: context ? [...read, vectorText(context, subject)] : [] },
    ],
  };
}

function replicaCard({ id, snapshot }: ProcessState, subject: Subject): Card {
  const { key, scheme, hasDots } = subject;
  const held: KeyState = stateOf(replica, snapshot)?.keys[key]?.[scheme] ?? nothing;
  const { clients, processes } = subject.scenario;
  const isCrowded = clients.length > BESIDE_STACK;
  const latest = lastStep('state', subject.trace);
  const isBehind = latest?.detail.siblings.some((one) => held.versions.every((own) => own.id !== one.id));
  const gone =
    isCrowded || latest?.process !== id
      ? []
      : (lastPut(id, new Set(held.versions.map((one) => one.id)), subject)?.gone ?? []);
  const cells = (textOf: (version: Version) => string, style?: Cell['style']): readonly Cell[] =>
    [
      ...gone.map((one): Cell => ({ text: textOf(one), color: 'grey', style: 'struck' })),
      ...held.versions.map((one) => ({ text: textOf(one), color: colorOf(one.id), style })),
    ].slice(-SHOWN);
  const counters = processes.length > NAMED_COUNTERS ? 'by replica' : `[${processes.map(shortName)}]`;
  const { note, isWrong } = noteOf(id, held, subject);
  return {
    role: '',
    tone: isWrong ? 'fault' : 'following',
    idle: isBehind,
    rows: [
      { label: `${key} is`, cells: cells(({ value }) => value, 'solid') },
      ...(hasDots
        ? [{ label: 'write id (dot)', cells: cells(({ dot }) => `${shortName(dot?.at)} #${dot?.count}`) }]
        : []),
      scheme === 'server'
        ? { label: `one vector ${counters}`, value: vectorText(held.vector, subject) }
        : {
            label: scheme === 'client' ? 'counter per client' : `${hasDots ? 'had seen' : 'vector'} ${counters}`,
            cells: cells(({ knows }) => vectorText(knows, subject)),
          },
    ],
    note: isBehind && !isWrong ? undefined : note,
  };
}

function shortName(replicaId = ''): string {
  return `R${replicaId.slice(1)}`;
}

/** `[3 0]`: a counter for each replica, or for each client in the encoding that counts by client. */
function vectorText(vector: Vector, { scenario, scheme }: Subject): string {
  return clockText((scheme === 'client' ? scenario.clients : scenario.processes).map((id) => vector[id] ?? 0));
}

/** Judged by what writers had read, which no replica knows. */
function noteOf(id: ProcessId, { versions }: KeyState, subject: Subject): { note?: string; isWrong?: true } {
  const held = new Set(versions.map((one) => one.id));
  const writes = stepsIn('basis', subject.trace, { latest: LOOKED_AT })
    .filter(({ detail }) => held.has(detail.id))
    .map(({ process, detail }) => ({ ...detail, client: process, read: new Set(detail.basis[subject.scheme]) }));
  for (const { value, read } of writes) {
    const outdated = versions.filter((one) => read.has(one.id));
    if (outdated.length > 0)
      return { note: `keeps ${valuesText(outdated)}, which ${value} should replace`, isWrong: true };
  }
  const put = lastPut(id, held, subject);
  const write = writes.find((one) => one.id === put?.id);
  if (put === undefined || write === undefined) {
    if (!isUnchanged(subject.scenario)) return {};
    return versions.length > 1 ? { note: `${valuesText(versions)} are concurrent and stay` } : {};
  }
  const [{ gone, kept }, { client, value, read }] = [put, write];
  const lost = gone.filter((one) => !read.has(one.id));
  if (lost.length > 0) return { note: `loses ${valuesText(lost)}, which ${client} had not read`, isWrong: true };
  if (kept.length === 0) return gone.length === 0 ? {} : { note: `${value} replaces ${valuesText(gone)}` };
  return gone.length === 0
    ? { note: `keeps ${valuesText(kept)}, which ${client} had not read` }
    : { note: `${value} replaces ${valuesText(gone)}, but not ${valuesText(kept)}` };
}

/** What the last write at a replica did to the values before it, unless gossip has changed them since. */
function lastPut(process: ProcessId, held: ReadonlySet<string>, { trace, key }: Subject) {
  const states = stepsIn('state', trace, { process, latest: LOOKED_AT })
    .map(({ detail }) => detail)
    .filter((detail) => detail.key === key);
  const place = states.findLastIndex(({ because }) => because === 'put');
  const [before, after] = [states[place - 1]?.siblings ?? [], states[place]];
  if (after?.siblings.length !== held.size || after.siblings.some(({ id }) => !held.has(id))) return undefined;
  return {
    id: after.arrived[0],
    gone: before.filter(({ id }) => !held.has(id)),
    kept: before.filter(({ id }) => held.has(id)),
  };
}
