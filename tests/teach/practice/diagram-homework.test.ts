import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { homeworkSheet } from '../../../src/app/tools/class-answers/homework-sheet.ts';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { packCode } from '../../../src/core/scenario/link/packing.ts';
import { repairPath } from '../../../src/core/scenario/repair/repair-link.ts';
import { questionPicture } from '../../../src/media/practice/question-picture.ts';
import { gradeHomework, homeworkIn } from '../../../src/node/cli/grade-homework.ts';
import { sheetAddress } from '../../../src/teach/answers/answer-sheet.ts';
import { homeworkAddress, readPlace, topicsOf } from '../../../src/teach/practice/addresses.ts';
import { questionsIn, teachersAddress } from '../../../src/teach/practice/diagram-homework.ts';
import { homeworkQuestions } from '../../../src/teach/practice/homework.ts';
import { loadTopics } from '../../../src/teach/practice/topics.ts';
import { bar, cutAfter, FORWARDED, OVERTAKEN, sheetRun } from '../../support/sheet.ts';

const setAsHomework = (...lines: string[]) => homeworkOn(...OVERTAKEN, ...lines);

async function homeworkOn(...lines: string[]) {
  const homework = await homeworkIn(repairPath(teachersAddress(sheetRun('lamport', ...lines)).value));
  return {
    homework,
    questions: atOnce(homeworkQuestions(await loadTopics(topicsOf(homework)), homework, 'Ann').all()),
  };
}

it('asks for stamps and decided orders, and grades the answers again', async () => {
  const { homework, questions } = await setAsHomework();
  expect(questions.map(({ answer }) => answer)).toEqual(['1; 2; 4; 2; 3; 4; 4; 5', 'no; no']);
  const answers = [questions[0].answer, 'yes; no'].map((given, place) => ({
    question: questions[place].id,
    given,
    solved: true,
  }));
  const folder = mkdtempSync(join(tmpdir(), 'homework-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'ann.txt'), await sheetAddress(homeworkSheet(homework, { name: 'Ann', answers })));
  expect(await gradeHomework(homework, [join(folder, 'ann.txt')])).toMatch(/Ann,.*Causal order: yes.*,1\.5/);
});

it('asks for the clock that is shown, with the labels and all lanes, and gives no stamp away', async () => {
  const marks = ['diagram at=start text="vector words"', 'label at="2nd send" text=hello', 'lanes at=start text=S1'];
  const [question] = (await setAsHomework(...marks.map((mark) => `mark ${mark}`))).questions;
  expect(question.answer).toMatch(/^\[1,0,0\]/);
  const { layers, width } = questionPicture(question, false, false);
  const texts = layers.flatMap(({ shapes }) => shapes.flatMap(({ text }) => text ?? []));
  expect(texts.sort().join()).toBe('Process A,Process B,Process C,a,b,c,d,e,f,g,h,hello');
  expect(width).toBeLessThanOrEqual(440);
});

it.each(['mark diagram at=start text=no-stamps', 'initial S1 counter=5'])(
  'asks only for orders with: %s',
  async (line) => {
    expect((await setAsHomework(line)).questions.map(({ kind }) => kind)).toEqual(['orders']);
  },
);

it.each([
  ['cuts', 'yes', [FORWARDED, cutAfter('S1', 'S2')]],
  ['cuts', 'no', [FORWARDED, cutAfter('S2')]],
  ['linearizability', 'yes', [bar('S1', 100, 500, 'Wx1'), bar('S2', 200, 300, 'Rx0')]],
  ['linearizability', 'no', [bar('S1', 100, 500, 'Wx1'), bar('S2', 600, 700, 'Rx0')]],
])('asks for %s, computes the key %s, and draws it only with the answer', async (kind, answer, lines) => {
  const { questions } = await homeworkOn(...lines.flat());
  expect(questions).toMatchObject([{ kind, answer }]);
  const [asked, answered] = [false, true].map((isAnswered) =>
    JSON.stringify(questionPicture(questions[0], true, isAnswered)),
  );
  expect(asked).not.toContain('fault');
  expect(answered.includes('fault')).toBe(answer === 'no');
});

it('refuses an empty sheet, a cut link and a long run', async () => {
  const empty = sheetRun('lamport');
  expect(teachersAddress(empty).ok).toBe(false);
  expect(readPlace(homeworkAddress((await setAsHomework()).homework).slice(0, -1)).error).toBe('damaged');
  for (const text of ['lamport duration=10min', 'raft', '?'])
    expect(questionsIn(packCode(text), empty.protocol)).toEqual([]);
});
