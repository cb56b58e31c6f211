/** Sentences on what a client gets: records, a timeout, or no answer at all. */

import { say, type Words } from '#say';
import { isDownAtEnd } from '../../common/recent-history.ts';
import type { AtEvent, MessageQuery, Occasion, Telling, Trace } from '../../toolkit.ts';
import { count, joined, listOf, statesIn, whyUnanswered } from '../../toolkit.ts';
import { isSame, type Placed, quoted, sift, slotsOf, TAIL } from '../algorithm/chunk.ts';
import { allWritten, chunkserver } from '../algorithm/chunkserver.ts';
import { nextVersion } from '../algorithm/master.ts';
import { type At, lastStep, type StepNamed, stepAt, stepsIn } from '../algorithm/messages.ts';
import { masterOf } from '../algorithm/options.ts';
import { missedByRead, recentSuccesses, successOf } from './history.ts';
import { atOffset, replyFor } from './tell-append.ts';

/** A sentence names at most so many records. */
const MAX_NAMED = 4;
const ROUND_TRIP = { chain: 2, effects: false };

export function ofGiveUp({ who, event: { name, detail }, world }: AtEvent<'step'>): Telling | undefined {
  if (name !== 'give-up') return undefined;
  const copies = statesIn(chunkserver, world()).map(({ id, chunk }) => ({
    id,
    times: slotsOf(chunk, 0).filter((slot) => slot?.client === who && slot.request === detail.request).length,
  }));
  const most = Math.max(0, ...copies.map(({ times }) => times));
  const holders = copies.filter(({ times }) => times === most).map(({ id }) => id);
  const left = say`Yet the record is stored ${most > 1 ? say`${most} times ` : ''}on ${holders.length > 1 ? 'each of ' : ''}${listOf(holders)}.`;
  return { text: joined([say`${who} has no attempt left, and gives up.`, most > 0 && left]), title: `${who} gives up` };
}

export function ofRetry(at: At<'retry'>): Telling | undefined {
  const { who } = at;
  const { silent } = at.detail;
  if (silent.length === 0) return undefined;
  const text = say`${who} times out with no answer from ${listOf(silent)}, and asks for the list of replicas again.`;
  return { ...whyUnanswered(at, { peers: silent }), text, title: `${who} times out`, focus: { chain: 0 } };
}

/** A client records the step `read` or `appended` just before it returns. */
export function ofResult(at: Occasion): Telling | undefined {
  const step = stepAt(at.past, at.event.id - 1);
  if (step?.name === 'read') {
    const missed = missedByRead(step, at.past);
    return missed ? ofStaleRead(at, step, missed) : ofRead(step, at.past);
  }
  if (step?.name !== 'appended') return undefined;
  const text = say`${at.who} learns that ${quoted(step.detail.record)} was appended at offset ${step.detail.offset}.`;
  return { text, title: `${at.who} gets the offset`, weight: 'detail', focus: { chain: 1, effects: false } };
}

function ofStaleRead(
  { who, scenario, past, decided, departed }: Occasion,
  read: StepNamed<'read'>,
  missed: Placed,
): Telling {
  const { server, isCached } = read.detail;
  const fault = say`misses ${quoted(missed.record)}`;
  const because = (cause: Words, also: MessageQuery[] = []): Telling => ({
    text: say`${cause} ${who} reads there, and <fault>${fault}</fault>.`,
    title: `${who} misses a record`,
    weight: 'harm',
    rule: allWritten,
    despite: [allWritten],
    plain: say`${who} reads from ${server}, and ${fault}, whose append had succeeded.`,
    focus: { ...ROUND_TRIP, also, fault: { type: 'Records' } },
  });
  const success = successOf(missed, past);
  if (success?.detail.replicas.includes(server) === false) {
    const wasDown = isDownAtEnd(past.prefix(success.id), server);
    const absence = say`${server} was ${wasDown ? 'down' : 'left out'} when ${quoted(missed.record)} was appended`;
    if (isCached) return because(say`${absence}, but it stayed in ${who}’s cached list of replicas.`);
    const unable = departed(nextVersion) ? 'Without version numbers, ' : '';
    return because(say`${absence}. ${unable}${masterOf(scenario.processes)} still lists it.`, [
      { type: 'Locations', to: who },
    ]);
  }
  if (!success || !decided(allWritten, success.id)?.departs)
    return because(say`${server} lacks a record whose append had succeeded.`);
  const also = [{ ...atOffset('Write', success.detail), to: server }, replyFor(missed)];
  return because(
    say`${success.process} reported success to ${missed.record.client} without waiting for ${server}.`,
    also,
  );
}

/** Why this read may differ from one at another replica, although it misses no finished append. */
function remarkOnRead({ id, detail: { slots, first } }: StepNamed<'read'>, trace: Trace): Words | undefined {
  const { records } = sift(slots);
  const before = lastStep('read', trace, (one) => one.id < id);
  if (before?.detail.first === first) {
    const places = sift(before.detail.slots)
      .records.map((record) => records.findIndex((one) => isSame(one, record)))
      .filter((place) => place >= 0);
    if (places.some((place, index) => place < (places[index - 1] ?? 0)))
      return say`${before.process} got records in another order from ${before.detail.server}.`;
  }
  const successes = recentSuccesses(trace);
  const unfinished = stepsIn('order', trace, { latest: TAIL }).find(
    ({ detail: { record, offset } }) =>
      isSame(slots[offset - first], record) && !successes.some((one) => isSame(one.record, record)),
  )?.detail;
  if (unfinished) return say`The append at offset ${unfinished.offset} has not succeeded, but readers can see it.`;
  const unseen = successes
    .slice(-TAIL)
    .findLast(({ record, offset }) => offset >= first && !records.some((one) => isSame(one, record)))?.record;
  return (
    unseen && say`${quoted(unseen)} is missing, but ${unseen.client} had not heard of its success when this read began.`
  );
}

function ofRead(read: StepNamed<'read'>, trace: Trace): Telling {
  const { server, slots, first, isCached } = read.detail;
  const { records, holes, duplicates } = sift(slots);
  const remark = remarkOnRead(read, trace);
  const found =
    records.length > MAX_NAMED || first > 0
      ? `${first > 0 ? 'the last ' : ''}${count(records.length, 'record')}`
      : listOf(records.map(quoted)) || 'no record';
  return {
    text: joined([
      say`${read.process} reads ${found} from ${server}${isCached ? say`, using a cached list of replicas` : ''}.`,
      holes > 0 && say`The reader skips ${count(holes, 'hole')}.`,
      duplicates > 0 && say`Each record has a unique id, so the reader drops ${count(duplicates, 'duplicate')}.`,
      remark,
    ]),
    title: `${read.process} reads ${count(records.length, 'record')}`,
    weight: remark || isCached || holes + duplicates > 0 ? 'key' : 'turn',
    focus: ROUND_TRIP,
  };
}
