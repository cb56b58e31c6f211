/** The values of one key at each replica, each with its dot and its vector, and what each client has read. */

import {
  type ClientState,
  type EventId,
  type ProcessId,
  type ProcessState,
  type RunSoFar,
  stateOf,
  statesIn,
  type World,
} from '../../core/sim/define.ts';
import { type Card, type Cell, cardsOf, clientCard, colored, type Scene } from '../../draw/scene/parts.ts';
import { type KeyState, type Memory, payloadAt, type SchemeId, stepsIn, type Version, valuesText } from './messages.ts';
import { replica } from './replica.ts';
import { nothing, schemesFor } from './schemes.ts';
import type { Vector } from './vectors.ts';

/** Values that a row holds: the last ones. */
const SHOWN = 20;
/** Clients that fit beside a stack of replicas. */
const BESIDE_STACK = 4;
/** Steps that are searched for the latest writes. */
const LOOKED_AT = 60;

/** The key that was written last, in the encoding that answers clients. */
interface Subject extends RunSoFar {
  readonly key: string;
  readonly scheme: SchemeId;
}

export function scene(world: World, run: RunSoFar): Scene {
  const key = stepsIn('basis', run.trace, { latest: 1 })[0]?.detail.key ?? 'x';
  const subject = { ...run, key, scheme: schemeOf(run) };
  const { clients, processes } = run.scenario;
  const side = (parity: number) => clients.filter((_, place) => place % 2 === parity);
  return {
    layout:
      clients.length > BESIDE_STACK
        ? { columns: [side(0), processes, side(1)] }
        : processes.length > 2
          ? 'stack'
          : { rows: [clients, processes] },
    cards: cardsOf(world, (process) =>
      process.client ? writerCard(process, subject) : replicaCard(process, subject, world),
    ),
  };
}

/** A write carries the vector of what its writer has seen. Longer vectors do not fit on an arrow. */
export function sceneCaption(send: EventId, run: RunSoFar): string | undefined {
  const put = payloadAt('Put', run.trace, send);
  const scheme = schemeOf(run);
  if (put === undefined || scheme === 'client' || run.scenario.processes.length > 2) return undefined;
  return `${put.key}=${put.value}, saw ${vectorText(put.contexts[scheme] ?? {}, { ...run, key: put.key, scheme })}`;
}

function schemeOf({ scenario }: RunSoFar): SchemeId {
  return schemesFor('answering', scenario.flaws)[0]?.id ?? 'dotted';
}

function writerCard(process: ProcessState, subject: Subject): Card {
  // `retryingClient` does not export its machine, so `stateOf` cannot check this.
  const { memory } = process.snapshot.context as ClientState<Memory>;
  const { values = [], context } = memory.seen[subject.key]?.[subject.scheme] ?? {};
  const card = {
    ...clientCard(process, subject.trace),
    idle: !subject.scenario.workload.some(({ client }) => client === process.id),
  };
  if (subject.scenario.clients.length > BESIDE_STACK) return card;
  const read = values.slice(-SHOWN).flatMap((value) => colored(value));
  return {
    ...card,
    rows: [
      ...(card.rows ?? []),
      { label: 'last reply', cells: context ? [...read, vectorText(context, subject)] : [] },
    ],
  };
}

function replicaCard({ id, snapshot }: ProcessState, subject: Subject, world: World): Card {
  const { key, scheme } = subject;
  const held: KeyState = stateOf(replica, snapshot)?.keys[key]?.[scheme] ?? nothing;
  const all = statesIn(replica, world).flatMap(({ keys }) => keys[key]?.[scheme]?.versions ?? []);
  const cells = (textOf: (version: Version) => string): readonly Cell[] =>
    held.versions.slice(-SHOWN).map((version) => ({ text: textOf(version), color: version.value }));
  const hasDots = held.versions.some(({ dot }) => dot !== null);
  const { note, isWrong } = noteOf(id, held, all, subject);
  return {
    role: '',
    tone: isWrong ? 'fault' : 'following',
    rows: [
      { label: `${key} is`, cells: cells(({ value }) => value).map((cell) => ({ ...cell, style: 'solid' })) },
      { label: 'write id (dot)', cells: hasDots ? cells(({ dot }) => `R${dot?.at.slice(1)} #${dot?.count}`) : [] },
      scheme === 'server'
        ? { label: 'one vector', value: vectorText(held.vector, subject) }
        : {
            label:
              scheme === 'client'
                ? 'seen per client'
                : held.versions.length > 0 && !hasDots
                  ? 'vector'
                  : 'writer had seen',
            cells: cells(({ knows }) => vectorText(knows, subject)),
          },
    ],
    note,
  };
}

/** `[3,0]`: a counter for each replica, or for each client in the encoding that counts by client. */
function vectorText(vector: Vector, { scenario, scheme }: Subject): string {
  return `[${(scheme === 'client' ? scenario.clients : scenario.processes).map((id) => vector[id] ?? 0).join(',')}]`;
}

/** Judged by what writers had read, which no replica knows. */
function noteOf(
  id: ProcessId,
  { versions }: KeyState,
  all: readonly Version[],
  subject: Subject,
): { note?: string; isWrong?: true } {
  const held = new Set(versions.map((one) => one.id));
  const writes = stepsIn('basis', subject.trace, { latest: LOOKED_AT })
    .filter(({ detail }) => held.has(detail.id))
    .map(({ process, detail }) => ({ ...detail, client: process, read: new Set(detail.basis[subject.scheme]) }));
  for (const { value, read } of writes) {
    const outdated = versions.filter((one) => read.has(one.id));
    if (outdated.length > 0) return { note: `keeps ${valuesText(outdated)}, which ${value} replaces`, isWrong: true };
  }
  const put = lastPut(id, held, subject);
  const write = writes.find((one) => one.id === put?.id);
  if (put === undefined || write === undefined) {
    if (subject.scenario.flaws.length > 0) return {};
    const news = all.filter((one) => !held.has(one.id) && isNewTo(versions, one)).at(-1);
    if (news !== undefined) return { note: `has not heard of ${news.value} yet` };
    return versions.length > 1 ? { note: `${valuesText(versions)} are concurrent and stay` } : {};
  }
  const [{ gone, kept }, { client, value, read }] = [put, write];
  const lost = gone.filter((one) => !read.has(one.id));
  if (lost.length > 0) return { note: `loses ${valuesText(lost)}, which ${client} had not read`, isWrong: true };
  if (kept.length === 0) return gone.length === 0 ? {} : { note: `${value} replaces ${valuesText(gone)}` };
  return gone.length === 0
    ? { note: `keeps ${valuesText(kept)}, which ${client} had not read` }
    : {
        note: `${valuesText(versions)} stay for a client to merge`,
      };
}

/** No vector among `versions` covers its dot. */
function isNewTo(versions: readonly Version[], { dot }: Version): boolean {
  return dot !== null && versions.every(({ knows }) => (knows[dot.at] ?? 0) < dot.count);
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
