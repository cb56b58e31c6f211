/** The addresses of practice (docs/links.md). */

import { fail, ok, type Result } from '../../core/base/result.ts';

/** One question, which the seed determines. */
export interface Drawn {
  readonly kind: string;
  readonly seed: number;
}

export interface Homework {
  readonly topic: string;
  /** They are listed, so that a topic's new kinds of question leave the homework as it was. */
  readonly kinds: readonly string[];
  readonly count: number;
  readonly seed: number;
}

export type PracticePlace =
  /** `teachers` lists the topics too, and leads to their homework. */
  | { readonly page: 'topics' | 'teachers' | 'marks' }
  | { readonly page: 'teach'; readonly topic: string; readonly homework: Homework | undefined }
  | ({ readonly page: 'homework' } & Homework)
  /** `only`: the one kind that is practised. */
  | {
      readonly page: 'round';
      readonly topic: string;
      readonly only: string | undefined;
      readonly drawn: Drawn | undefined;
    };

/** Six digits, so that a link that was cut short is noticed. */
export const SEEDS = [100_000, 999_999] as const;
/** The answers to these many fit into the 4,096 characters that an LMS keeps. */
export const MAX_HOMEWORK = 25;

export function practiceAddress(...parts: readonly (string | number | undefined)[]): string {
  return ['#/practice', ...parts.filter((part) => part !== undefined)].join('/');
}

export function questionAddress(topic: string, { kind, seed }: Drawn, isOnly: boolean): string {
  return practiceAddress(topic, kind, seed, isOnly ? 'only' : undefined);
}

/** With `teach`: the teacher's page for it. */
export function homeworkAddress({ topic, kinds, count, seed }: Homework, page: 'v1' | 'teach' = 'v1'): string {
  return practiceAddress(page, topic, kinds.join('.'), count, seed);
}

/** Whether the topic and the kinds exist is not checked. */
export function readPlace(address: string): Result<PracticePlace, 'damaged' | 'newer'> {
  const [first, ...rest] = address.split('/').slice(2).filter(Boolean);
  if (first === undefined) return ok({ page: 'topics' });
  const [topic] = rest;
  const homework = readHomework(rest);
  if (first === 'marks') return ok({ page: 'marks' });
  if (first === 'teach') return ok(topic === undefined ? { page: 'teachers' } : { page: 'teach', topic, homework });
  if (first === 'v1') return homework ? ok({ page: 'homework', ...homework }) : fail('damaged');
  if (/^v\d+$/.test(first)) return fail('newer');
  const [kind, seed, mode] = rest;
  if (seed !== undefined && !/^\d{1,10}$/.test(seed)) return fail('damaged');
  const drawn = kind === undefined || seed === undefined ? undefined : { kind, seed: Number(seed) };
  return ok({ page: 'round', topic: first, only: drawn === undefined || mode === 'only' ? kind : undefined, drawn });
}

function readHomework([topic = '', kinds = '', count, seed = '']: readonly string[]): Homework | undefined {
  const number = Number(count);
  if (!/^\d{6}$/.test(seed) || !Number.isInteger(number) || number < 1 || number > MAX_HOMEWORK) return undefined;
  return { topic, kinds: kinds.split('.'), count: number, seed: Number(seed) };
}
