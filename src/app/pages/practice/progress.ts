/** The last marks for each kind of question, stored in this browser under `topic/kind`. */

import { isRecord } from '../../../core/scenario/json/json-values.ts';
import { isMastered, MASTERY, type Marks } from '../../../teach/practice/mastery.ts';
import { readStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';

const PROGRESS: StoredFormat = { key: 'lightcone.practice', version: 1 };

type ByKind = Readonly<Record<string, Marks>>;

/** Where storage is forbidden, progress lasts as long as the page. */
let unstored: ByKind = {};

export function readMarks(): ByKind {
  const stored = readStored(PROGRESS);
  if (!isRecord(stored)) return unstored;
  const valid = (marks: unknown) => (Array.isArray(marks) ? marks.slice(-MASTERY).map((mark) => mark === true) : []);
  return Object.fromEntries(Object.entries(stored).map(([kind, marks]) => [kind, valid(marks)]));
}

export function writeMarks(changed: ByKind): boolean {
  unstored = { ...readMarks(), ...changed };
  return writeStored(PROGRESS, unstored);
}

export function marksOf(topic: string, kind: string): Marks {
  return readMarks()[`${topic}/${kind}`] ?? [];
}

export function noteMark(topic: string, kind: string, isRight: boolean): void {
  writeMarks({ [`${topic}/${kind}`]: [...marksOf(topic, kind), isRight].slice(-MASTERY) });
}

export function countMastered(topic: string, kinds: readonly { readonly id: string }[]): number {
  return kinds.filter(({ id }) => isMastered(marksOf(topic, id))).length;
}
