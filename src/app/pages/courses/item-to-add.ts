/** Converts a link to a course item. Locally saved content is copied into the item, so that the map opens anywhere. */

import * as strings from '#strings/courses.ts';
import { fail, ok, type Problem, type Result } from '../../../core/base/result.ts';
import { isLongerThan } from '../../../core/base/utf8.ts';
import { MAX_CODE_BYTES } from '../../../core/scenario/limits.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { decodeLink } from '../../../core/scenario/link/read-link.ts';
import { LINK_START } from '../../../core/scenario/repair/repair-link.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded } from '../../../protocols/loading.ts';
import { problemText } from '../../../store/in-english.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import type { Item } from '../../../teach/course/course.ts';
import { itemOfLink } from '../../../teach/course/read-item.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { subjectOf } from '../../document/catalog/read-subject.ts';
import { readRun } from '../../document/saving/run-text.ts';
import { findRun } from '../../document/saving/runs-database.ts';
import { findLesson, lessonText, packedName } from '../../tools/lessons/find-lesson.ts';
import { current, detailsOf } from './item-details.ts';

type Added = Result<Item, string>;

/** Rejects if the saved runs cannot be read. Other errors are returned as messages. */
export async function itemToAdd(link: string): Promise<Added> {
  if (LINK_START.test(link) && !/\/(?:lesson|course|compare)\//.test(link)) return linkedRun(link);
  const item = itemOfLink(link);
  if (item === undefined) return fail(strings.noLinkOfTheLab);
  const [first = '', second = ''] = item.name.split('/');
  if (item.kind === 'lesson') return lesson(item.name);
  if (item.kind === 'run' && first === 'yours') return savedRun(second);
  if (detailsOf(item) !== undefined) return ok(current(item));
  await loadFor(link);
  const opened = openGalleryRun(first, second);
  return opened ? ok({ kind: 'run', name: `${opened.protocol.id}/${opened.run.path}` }) : fail(strings.noLinkOfTheLab);
}

async function lesson(name: string): Promise<Added> {
  const found = await findLesson(name);
  if (!found.ok) return found;
  if (!name.startsWith('yours/')) return ok({ kind: 'lesson', name: found.value.name });
  const text = await lessonText(name);
  if (!text.ok) return text;
  if (isLongerThan(text.value, MAX_CODE_BYTES)) return fail(strings.lessonTooLong(MAX_CODE_BYTES / 1024));
  return ok({ kind: 'lesson', name: await packedName(text.value) });
}

async function linkedRun(link: string): Promise<Added> {
  const missing = await loadFor(link);
  if (missing.length > 0) return refuse(missing);
  const opened = decodeLink(link, loaded);
  return opened.ok ? ownRun(subjectOf(opened.value.scenario), opened.value.view) : refuse(opened.error.problems);
}

async function savedRun(id: string): Promise<Added> {
  const kept = await findRun(id);
  if (kept === undefined) return fail(strings.runNotInThisBrowser);
  const read = await readRun(kept);
  return read.ok ? ownRun(read.value, {}) : refuse(read.error.problems);
}

function ownRun({ scenario, protocol }: Subject, view: LinkView): Added {
  return ok({ kind: 'run', name: encodeLink(scenario, protocol, view).slice(1) });
}

function refuse(problems: readonly Problem[]): Added {
  return fail(strings.runCannotBeAdded(problems.slice(0, 1).map(problemText).join('')));
}
