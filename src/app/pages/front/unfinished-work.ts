/** Finds the work that a returning user may want to continue. */
import * as strings from '#strings/front.ts';
import { untitled } from '#strings/shell.ts';
import { isLesson } from '../../../teach/lesson/is-lesson.ts';
import {
  DRAFT_PREFIX,
  kept,
  mayHaveRuns,
  OLD_PROGRESS_KEY,
  PROGRESS_KEY,
  storedKeys,
} from '../../base/browser/storage.ts';
import { latestRun } from '../../document/saving/runs-database.ts';
import { FIRST_LESSON } from '../layout/places.ts';

export interface Offer {
  readonly text: string;
  readonly address: string;
}

export const FOR_NEWCOMERS: Offer = { text: strings.takeTheFirstLesson, address: `#/lesson/${FIRST_LESSON}` };

/** Whatever cannot be read is left out. The page *Your runs* says why. */
export async function unfinishedWork(): Promise<readonly Offer[]> {
  const found = await Promise.allSettled([lastDraft(), lastEdited(), lessonToTake()]);
  return found.flatMap((result) => (result.status === 'fulfilled' && result.value) || []);
}

async function lastDraft(): Promise<Offer | undefined> {
  if (!storedKeys().some((key) => key.startsWith(DRAFT_PREFIX))) return undefined;
  const [{ allDrafts }, { draftAddress, draftName }] = await Promise.all([
    import('../../base/browser/drafts.ts'),
    import('../../document/open/draft-names.ts'),
  ]);
  const [last] = allDrafts();
  return last && { text: strings.continueDraft(draftName(last)), address: draftAddress(last) };
}

async function lastEdited(): Promise<Offer | undefined> {
  if (!(await mayHaveRuns())) return undefined;
  const last = await latestRun();
  // The front page may be showing that run itself.
  if (last === undefined || last.id === history.state?.run) return undefined;
  const address = `${isLesson(last.text) ? '#/write' : '#'}/yours/${last.id}`;
  return { text: strings.continueWork(last.title || untitled), address };
}

/** The unfinished lesson that was begun last, or else the next on the path. */
async function lessonToTake(): Promise<Offer | undefined> {
  if (!kept(PROGRESS_KEY) && !kept(OLD_PROGRESS_KEY)) return FOR_NEWCOMERS;
  const { readProgress } = await import('../../tools/lessons/stored-progress.ts');
  const progress = new Map(Object.entries(readProgress()));
  if (progress.size === 0) return FOR_NEWCOMERS;
  const [{ contents }, { nextLesson }] = await Promise.all([
    import('../../../teach/contents.ts'),
    import('../layout/lesson-facts.ts'),
  ]);
  const begun = [...progress]
    .flatMap(([name, { finished }]) => contents.lessons.filter((lesson) => !finished && lesson.name === name))
    .at(-1);
  const lesson = begun ?? nextLesson(contents.lessons, progress);
  const offer = begun === undefined ? strings.nextLesson : strings.continueLesson;
  return lesson && { text: offer(lesson.title), address: `#/lesson/${lesson.name}` };
}
