/** The last marks for each kind of question, stored in this browser under `topic/kind`. */

import { isRecord } from '../../core/scenario/json-values.ts';
import { isMastered, MASTERY, type Marks } from '../../teach/practice/mastery.ts';
import { readStored, type StoredFormat, writeStored } from '../browser/storage.ts';

const PROGRESS: StoredFormat = { key: 'lightcone.practice', version: 1 };

/** Where storage is forbidden, progress lasts as long as the page. */
let unstored: Readonly<Record<string, unknown>> = {};

function readAll(): Readonly<Record<string, unknown>> {
  const stored = readStored(PROGRESS);
  return isRecord(stored) ? stored : unstored;
}

export function marksOf(topic: string, kind: string): Marks {
  const marks = readAll()[`${topic}/${kind}`];
  return Array.isArray(marks) ? marks.map((mark) => mark === true) : [];
}

export function noteMark(topic: string, kind: string, isRight: boolean): void {
  unstored = { ...readAll(), [`${topic}/${kind}`]: [...marksOf(topic, kind), isRight].slice(-MASTERY) };
  writeStored(PROGRESS, unstored);
}

export function countMastered(topic: string, kinds: readonly { readonly id: string }[]): number {
  return kinds.filter(({ id }) => isMastered(marksOf(topic, id))).length;
}
