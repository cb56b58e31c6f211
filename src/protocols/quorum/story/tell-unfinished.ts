/** Sentences for a read that meets a write which has not finished. */
import { say, type Words } from '#say';
import type { ProcessId, Trace } from '../../toolkit.ts';
import { type Entry, entryText, hasSameTag, isNewer, newestOf } from '../algorithm/entry.ts';
import { type Detail, lastStep } from '../algorithm/messages.ts';
import { newestBefore, overlappingWrite } from './history.ts';

/** undefined if an operation that finished before this read already had the new value. */
export function tellOverlap(who: ProcessId, { key, entry: result }: Detail<'read'>, past: Trace): Words | undefined {
  const entry = overlappingWrite(who, key, past);
  if (entry === undefined || isNewer(result, entry)) return undefined;
  const earlier = (['write', 'read'] as const).map((name) => newestBefore(name, who, key, past)?.detail.entry);
  if (!earlier.every((one) => isNewer(entry, one))) return undefined;
  const old = hasSameTag(result, entry) ? newestOf(earlier.map((one) => one ?? null)) : result;
  return say`${entry.writer}’s write overlaps this read, so ${entryText(entry)} and ${old ? entryText(old) : say`an empty result`} are both allowed.`;
}

/** undefined unless the writer gave up before it began its next operation. */
export function tellAbandoned(entry: Entry, past: Trace): Words | undefined {
  const sent = lastStep(
    'version',
    past,
    (one) => one.process === entry.writer && entryText(one.detail.entry) === entryText(entry),
  );
  const gaveUp = sent && past.steps('give-up', sent.id).find((id) => past.lane(id) === past.lane(sent.id));
  if (sent === undefined || gaveUp === undefined) return undefined;
  const begun = lastStep('begin', past, ({ id, process }) => id < gaveUp && process === entry.writer);
  return begun && begun.id < sent.id
    ? say`${entry.writer} gave up on that write, but no replica undoes it.`
    : undefined;
}
