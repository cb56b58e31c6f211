/** Loads a topic's retired kinds, and puts them back among its other kinds. */

import { isExam, type QuestionKind } from '../../core/questions/practice.ts';

interface RetiredFile {
  readonly kinds: readonly QuestionKind[];
  /** The ids of all short kinds, if the topic has others too. The worksheet of a seed depends on their order. */
  readonly releasedOrder?: readonly string[];
}

const files = new Map(Object.entries(import.meta.glob<RetiredFile>('./*-retired.ts')));

export function hasRetired(topic: string): boolean {
  return files.has(`./${topic}-retired.ts`);
}

export async function loadRetired(topic: string): Promise<RetiredFile> {
  return files.get(`./${topic}-retired.ts`)?.() ?? { kinds: [] };
}

/** Exam kinds stay first, and short kinds that were added since come last. */
export function withRetired(offered: readonly QuestionKind[], retired: RetiredFile): readonly QuestionKind[] {
  const { kinds, releasedOrder = [] } = retired;
  const short = [...kinds.map((kind) => ({ ...kind, isRetired: true })), ...offered.filter((kind) => !isExam(kind))];
  return [
    ...offered.filter(isExam),
    ...releasedOrder.flatMap((id) => short.filter((kind) => kind.id === id)),
    ...short.filter(({ id }) => !releasedOrder.includes(id)),
  ];
}
