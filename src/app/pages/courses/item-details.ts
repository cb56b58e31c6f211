/** Titles, descriptions and lesson counts for the items of a course map. */

import * as strings from '#strings/courses.ts';
import { bigIdeas } from '#strings/gallery.ts';
import { keptIn } from '../../../core/base/memoize.ts';
import { textOfLink } from '../../../core/scenario/link/read-link.ts';
import { unpackCode } from '../../../core/scenario/link/unpacking.ts';
import { currentId } from '../../../core/scenario/old-names.ts';
import { contents, type LessonContents } from '../../../teach/contents.ts';
import { type Chapter, type Item, isOwn } from '../../../teach/course/course.ts';
import { askedKeys } from '../../../teach/lesson/ids.ts';
import { parseLesson } from '../../../teach/lesson/parse-lesson.ts';
import { stepIds } from '../../../teach/lesson/step-ids.ts';
import { titleIn } from '../../document/saving/run-text.ts';
import { progressKey } from '../../tools/lessons/stored-progress.ts';
import type { AllProgress } from '../layout/lesson-facts.ts';

export interface ItemDetails {
  readonly title: string;
  readonly about: string;
  /** Only for lessons. */
  readonly asks?: LessonContents['asks'];
  readonly stepIds?: readonly number[];
}

/** A cache by kind and name, because unpacking is slow and the editor renders on every keystroke. */
const ownDetails = new Map<string, ItemDetails | undefined>();

/** Returns undefined if the item is damaged or unknown to this version. */
export function detailsOf(item: Item): ItemDetails | undefined {
  if (!isOwn(item)) return builtInDetails(current(item));
  return keptIn(ownDetails, `${item.kind} ${item.name}`, () =>
    (item.kind === 'lesson' ? ownLesson : ownRun)(item.name),
  );
}

export function titleOfItem(item: Item): string {
  return detailsOf(item)?.title ?? (isOwn(item) ? strings.cannotBeRead : item.name);
}

/** Replaces a former protocol id in the item's name with the current one. */
export function current(item: Item): Item {
  return { ...item, name: item.name.replace(/^[^/]+/, currentId) };
}

function builtInDetails({ kind, name }: Item): ItemDetails | undefined {
  if (kind === 'failure') {
    const failure = contents.failures.find(({ id }) => id === name);
    return failure && { title: failure.title, about: failure.after };
  }
  const idea = contents.ideas.find(({ id }) => kind === 'topic' && id === name);
  if (idea !== undefined) return { title: idea.title, about: bigIdeas };
  const [id, path] = name.split('/');
  const topic = contents.topics.find((one) => one.id === id);
  if (topic === undefined) return undefined;
  if (kind === 'topic') return { title: topic.title, about: topic.short };
  if (kind === 'lesson') {
    const lesson = contents.lessons.find((one) => one.name === name);
    return lesson && { title: lesson.title, about: topic.title, asks: lesson.asks, stepIds: lesson.stepIds ?? [] };
  }
  const run = contents.protocols.find((one) => one.id === id)?.runs.find((one) => one.path === path);
  return run && { title: run.title, about: topic.title };
}

function ownLesson(name: string): ItemDetails | undefined {
  const text = name.startsWith('v1/') ? unpackCode(name.slice('v1/'.length)) : undefined;
  const lesson = text?.ok ? parseLesson(text.value) : undefined;
  return lesson?.ok
    ? { title: lesson.value.title, about: '', asks: askedKeys(lesson.value), stepIds: stepIds(lesson.value) }
    : undefined;
}

function ownRun(name: string): ItemDetails {
  return { title: titleIn(textOfLink(name)) || strings.untitledRun, about: '' };
}

/** A topic includes all its lessons, unless the chapter lists some of them explicitly. */
export function lessonsWith(item: Item, { items }: Chapter): readonly Item[] {
  if (item.kind !== 'topic') return [];
  const { name: id } = current(item);
  if (items.some((other) => other.kind === 'lesson' && current(other).name.startsWith(`${id}/`))) return [];
  return contents.lessons.filter(({ protocol }) => protocol === id).map(({ name }) => ({ kind: 'lesson', name }));
}

/** The topics of a chapter's items that offer practice. A lesson or a run stands for its topic. */
export function practiceTopicsIn({ items }: Chapter): readonly string[] {
  const ids = items.filter(({ kind }) => kind !== 'failure').map((item) => current(item).name.replace(/\/.*/, ''));
  return [...new Set(ids)].filter((id) => contents.protocols.some((one) => one.id === id && one.practice.length > 0));
}

export function progressKeyOf(lesson: Item): string {
  return progressKey(current(lesson).name);
}

/** A lesson counts once, however many chapters have it. */
export function countLessons(chapters: readonly Chapter[], progress: AllProgress): { finished: number; all: number } {
  const items = chapters.flatMap((chapter) => chapter.items.flatMap((item) => [item, ...lessonsWith(item, chapter)]));
  const lessons = items.filter((item) => item.kind === 'lesson' && detailsOf(item) !== undefined);
  const keys = [...new Set(lessons.map(progressKeyOf))];
  return { finished: keys.filter((key) => progress.get(key)?.finished).length, all: keys.length };
}
