/** Sentences on how a record reaches the replicas, and what a failed attempt leaves behind. */
import { say } from '#say';
import { listOf, type MessageQuery, statesIn, type Telling } from '../../toolkit.ts';
import { type FileRecord, holds, isSame, isSamePlace, type Placed, quoted } from '../algorithm/chunk.ts';
import { allWritten, chunkserver } from '../algorithm/chunkserver.ts';
import { type At, lastStep, type Mutation } from '../algorithm/messages.ts';
import { serversOf } from '../algorithm/options.ts';
import { successOf } from './history.ts';

function about(type: string, record: FileRecord): MessageQuery {
  return { type, where: (payload: { readonly record: FileRecord }) => isSame(payload.record, record) };
}

export function atOffset(type: string, { offset, version }: Mutation): MessageQuery {
  return { type, where: (payload: Mutation) => payload.offset === offset && payload.version === version };
}

export function replyFor({ record, offset }: Placed): MessageQuery {
  return { type: 'Appended', to: record.client, where: (reply: Pick<Placed, 'offset'>) => reply.offset === offset };
}

export function ofPush({ detail: { record, chain, isLast } }: At<'buffer'>): Telling | undefined {
  if (!isLast) return undefined;
  const route = chain > 1 ? say`from replica to replica. Each` : say`to the only listed replica, which`;
  return {
    text: say`${record.client} pushes the data of ${quoted(record)} ${route} keeps it in memory, and waits for an offset.`,
    title: `${record.client} pushes data`,
    weight: record.request === 1 ? 'turn' : 'detail',
    focus: { chain, effects: false },
  };
}

export function ofOrder({ who, detail: { record, offset, concurrent } }: At<'order'>): Telling {
  const now = say`picks offset ${offset}`;
  const text = say`${record.client} asks the primary to append ${quoted(record)}. ${who} <now>${now}</now>, the end of its own copy, for all replicas.`;
  const weight = offset === 0 || concurrent ? 'turn' : 'detail';
  return { text, title: `Primary ${now}`, weight, despite: [allWritten], focus: { chain: 1 } };
}

export function ofOverwrite({ who, detail: { record, offset, replaced } }: At<'write'>): Telling | undefined {
  if (replaced === null) return undefined;
  const text = say`${who} writes ${quoted(record)} at offset ${offset}, which the primary picked. That overwrites ${quoted(replaced)}.`;
  return { text, title: 'A record is overwritten', focus: { chain: 1, effects: false } };
}

export function ofSuccess(at: At<'acknowledge'>): Telling {
  const special = ofEarlySuccess(at) ?? ofDuplicate(at) ?? ofConcurrent(at);
  if (special) return special;
  const { record, offset, replicas } = at.detail;
  const writers =
    [say`The only current replica has`, say`Both current replicas have`][replicas.length - 1] ??
    say`All ${replicas.length} replicas have`;
  return {
    text: say`${writers} written ${quoted(record)} at offset ${offset}, so ${at.who} <settled>reports success</settled> to ${record.client}.`,
    title: `Success: ${record.text}`,
    weight: replicas.length < serversOf(at.scenario.processes).length ? 'key' : 'turn',
    rule: allWritten,
    focus: { chain: 0, also: [atOffset('Written', at.detail)], settled: { type: 'Appended' }, key: 'Appended' },
  };
}

function ofEarlySuccess({ who, detail, decided }: At<'acknowledge'>): Telling | undefined {
  const decision = decided(allWritten);
  if (!decision?.departs) return undefined;
  const { confirmed, secondaries } = decision.facts;
  const writers = confirmed === 0 ? 'No secondary' : say`Only ${confirmed} of ${secondaries} secondaries`;
  const fault = say`reports success without waiting`;
  const text = say`${who} <fault>${fault}</fault>. ${writers} ${confirmed > 1 ? 'have' : 'has'} confirmed ${quoted(detail.record)} at offset ${detail.offset}${confirmed === 0 ? ' yet' : ''}.`;
  const focus = { chain: 1, fault: { type: 'Appended' }, key: 'Appended' };
  return {
    text,
    title: 'Success comes too early',
    weight: 'harm',
    rule: allWritten,
    despite: [allWritten],
    focus,
  };
}

/** A success for a record that had been given an offset before. */
function ofDuplicate({ detail, world, past }: At<'acknowledge'>): Telling | undefined {
  const { record, offset, replicas } = detail;
  const earlier = lastStep(
    'order',
    past,
    (one) => isSame(one.detail.record, record) && one.detail.offset < offset,
  )?.detail;
  if (earlier === undefined) return undefined;
  const current = statesIn(chunkserver, world()).filter(
    ({ id, chunk }) => replicas.includes(id) && holds(chunk, detail),
  );
  const doubled = current.filter(({ chunk }) => holds(chunk, earlier)).map(({ id }) => id);
  const holed = current.filter(({ chunk }) => chunk.get(earlier.offset) === undefined).map(({ id }) => id);
  if (doubled.length === 0) return undefined;
  const fault = say`a duplicate on ${listOf(doubled)}${holed.length > 0 ? say`, and a hole on ${listOf(holed)}` : ''}`;
  const lost: MessageQuery = holed.length > 0 ? { ...atOffset('Write', earlier), to: holed } : replyFor(earlier);
  const also = [lost, about('Append', record), atOffset('Write', detail)];
  return {
    text: say`The repeated append of ${quoted(record)} succeeds at offset ${offset}. The attempt at offset ${earlier.offset} leaves <fault>${fault}</fault>.`,
    title: holed.length > 0 ? 'A duplicate and a hole' : 'A duplicate',
    weight: 'harm',
    focus: { chain: 0, effects: false, also, key: 'Append' },
  };
}

/** The success of an append that overlapped another client's successful one. */
function ofConcurrent({ detail, past }: At<'acknowledge'>): Telling | undefined {
  const { record, offset } = detail;
  const other = lastStep('order', past, (one) => isSamePlace(one.detail, detail))?.detail.concurrent;
  if (!other || !successOf(other, past)) return undefined;
  const now = say`The primary picks one order for all replicas`;
  const text = say`${other.record.client} and ${record.client} append at the same time. <now>${now}</now>: ${quoted(other.record)} at offset ${other.offset}, ${quoted(record)} at offset ${offset}.`;
  const also = [other, detail].flatMap((one) => [about('Append', one.record), about('Write', one.record)]);
  const focus = { chain: 0, effects: false, also };
  return { text, title: 'One order for both', weight: 'key', focus };
}

export function ofFailure({ who, detail }: At<'fail'>): Telling {
  const { record, missing, isRefused } = detail;
  const cause = isRefused
    ? say`${listOf(missing)} has refused ${quoted(record)}`
    : say`No confirmation of ${quoted(record)} has come from ${listOf(missing)}`;
  const lead = missing.length > 0 ? say`${cause}, so` : say`No confirmation of ${quoted(record)} is missing, but`;
  const text = say`${lead} ${who} <fault>reports an error</fault>. No replica undoes its write.`;
  const write = { ...atOffset('Write', detail), to: missing };
  const answer = { ...atOffset('Written', detail), from: missing };
  const focus = { chain: 0, also: [write, answer], fault: { type: 'Failed' }, key: 'Failed' };
  return { text, title: 'The attempt fails', weight: 'key', focus };
}
