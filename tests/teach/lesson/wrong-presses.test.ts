/** A question that is answered by a press can explain a wrong process or link. */
import { expect, it } from 'vitest';
import { parseLesson } from '../../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../../src/teach/lesson/print-lesson.ts';
import { ANY_OTHER, reasonForPress, withReasonForAnyOther } from '../../../src/teach/lesson/wrong-presses.ts';

const RUN = { protocol: {}, scenario: { processes: ['S1', 'S2', 'S3'], clients: ['C1'] } };
const parsed = (lines: string, press = 'link') =>
  parseLesson(`lesson: L\nversion: 2\n---\nrun: raft/a\nquestion: Which?\n${lines}\npress: ${press}\nanswer: S1-C1`);

it('reads the reason for a wrong link, and prints it again', () => {
  const { value } = parsed('- S3-C1\n  reason: That is the paper.');
  expect(value.steps[0].question.wrong).toEqual([{ text: 'S3-C1', reason: 'That is the paper.' }]);
  expect(parseLesson(printLesson(value)).value.steps).toEqual(value.steps);
});

it('finds a link in a list from either end, and else takes the reason for any other', () => {
  const { question } = parsed('- any other\n  reason: Unused.\n- S2-S1, S2-S3\n  reason: Inner.').value.steps[0];
  const reasons = (asked) => ['S1-S2', 'S2-S3', 'S3-C1'].map((given) => reasonForPress(asked, given, RUN));
  expect(reasons(question)).toEqual(['Inner.', 'Inner.', 'Unused.']);
  expect(reasons(withReasonForAnyOther(question, 'No.'))).toEqual(['Inner.', 'Inner.', 'No.']);
  expect(reasons(withReasonForAnyOther(question, ''))).toEqual(['Inner.', 'Inner.', undefined]);
});

it('reads one reason for all wrong events', () => {
  const text = `lesson: L\n---\nrun: raft/a\nquestion: Which?\n- ${ANY_OTHER}\n  reason: No.\npress: event\nanswer: first crash`;
  expect(reasonForPress(parseLesson(text).value.steps[0].question, '7', RUN)).toBe('No.');
});

it.each([
  ['a line without a reason', '- S3-C1', 'link'],
  ['a right choice', '- S3-C1\n  right\n  reason: Yes.', 'link'],
  ['a reason for an event, which has no name', '- 7\n  reason: No.', 'event'],
])('refuses %s', (_, lines, press) => {
  expect(parsed(lines, press).error.map(({ message }) => message)).toContainEqual(expect.stringContaining('not both'));
});
