import { linesOf } from '../../core/base/lines.ts';
import { unwrap } from '../../core/scenario/repair/unwrap.ts';

/** More than a greeting and a code fence take before a lesson's first line. */
const HEAD_LENGTH = 4096;
const TITLE = /^[\s\p{Cf}>]*[*_]{0,2}lesson[*_]{0,2}\s?[:：]/iu;

/** Whether a text from outside means to be a lesson, and no scenario. */
export function isLesson(text: string): boolean {
  if (TITLE.test(text)) return true;
  // Only the opening fence is in reach, so one is added to close it.
  const head = [...linesOf(text.slice(0, HEAD_LENGTH)), '```'];
  return TITLE.test(unwrap(head).lines.join('\n'));
}
