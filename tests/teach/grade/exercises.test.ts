/** Nothing in an answer changes the grade, and the table says what was graded. */
import { describe, expect, it } from 'vitest';
import { answersIn } from '../../../src/teach/grade/class-list.ts';
import { readAnswer, readExercise } from '../../../src/teach/grade/exercise.ts';
import { changesOf, toCsv } from '../../../src/teach/grade/grade-table.ts';
import { exerciseIn, gradeOf } from './grading.ts';
import { given, rightAnswer, withCode } from './ladder-answers.ts';

const exercise = (name) => exerciseIn(given(name), 2);
const grade = async (name, text) => gradeOf(await exercise(name), text);

it('grades faults that bring about what an exercise asks for', async () => {
  const start = given('two-leaders');
  expect((await grade('two-leaders', start)).missing).toEqual(['Two servers lead at the same time']);
  expect((await grade('two-leaders', start.replace('\n---', '\n@1s..2.5s isolate S1\n---'))).solved).toBe(true);
});

it.each([
  [2, [expect.stringContaining('runs.faults adds no faults')]],
  [3, []],
])('warns of random faults only if %i processes are too few for them', async (processes, expected) => {
  const code = "export default { state: {}, task: { text: 'Survive.', runs: { seeds: 2, faults: ['crash'] } } }";
  const warnings = [];
  const read = await readExercise(`custom processes=${processes}\n---\n${code}`, ({ message }) =>
    warnings.push(message),
  );
  expect(read.ok).toBe(true);
  expect(warnings).toEqual(expected);
});

describe('an answer', () => {
  it('cannot bring claims, a calmer network or a task of its own', async () => {
    const calm = given('broadcast').replace('loss=20%', 'loss=0%');
    const { solved, failures } = await grade(
      'broadcast',
      calm.replace(/ {2}always: \{[\s\S]*\n {2}consistency/, '  consistency'),
    );
    expect(solved).toBe(false);
    expect(failures[0]).toMatchObject({ claim: 'No server has news twice', scenario: { network: { loss: 0.2 } } });
  });

  it('that has everything before anybody gave it is seen through', async () => {
    const early = rightAnswer('broadcast').replace('news: []', "news: ['1', '2', '3']");
    expect((await grade('broadcast', early)).failures[0]?.claim).toBe('No server has news that nobody gave');
  });

  it('is shown its failure with no fault that the failure does not need', async () => {
    // It elects nobody, whatever happens: the faults that each run gets by chance are not to blame.
    const { failures } = await grade('election', given('election'));
    expect(failures[0]?.scenario.faults).toEqual((await exercise('election')).scenario.faults);
  });

  it('that cannot run says why', async () => {
    const asked = await exercise('broadcast');
    const wrong = await readAnswer(asked, withCode(given('broadcast'), 'export default { state: {, }'));
    expect(wrong).toEqual({ ok: false, error: expect.stringMatching(/^line 6: /) });
    expect((await readAnswer(asked, given('two-leaders'))).ok).toBe(false);
  });
});

describe('a table of grades', () => {
  it('takes a list of links as one answer each', () => {
    expect(answersIn('class.txt', 'Ann Lee, https://x.y/#v1/a\n#v1/b')).toEqual([
      { name: 'Ann Lee', text: 'https://x.y/#v1/a' },
      { name: 'class 2', text: '#v1/b' },
    ]);
    expect(answersIn('Bo.scenario', 'raft\n@1s crash S1')).toEqual([{ name: 'Bo', text: 'raft\n@1s crash S1' }]);
  });

  it('holds no formula that a spreadsheet would run', () => {
    expect(toCsv([{ name: '=1+1', grade: 'no, "never"', ignored: [] }])).toBe(
      `name,solved,runs,held,claim,message,changed\r\n'=1+1,false,,,,"no, ""never""",\r\n`,
    );
  });

  it.each([
    ['nothing', (text: string) => text, ''],
    [
      'the network',
      (text: string) => text.replace('loss=20%', 'loss=0%'),
      "Changed the network: the teacher's version counts.",
    ],
    [
      'a claim, the task and a setting',
      (text: string) =>
        text
          .replace('seed=1', 'seed=2')
          .replace("['code']", "['seed']")
          .replace(/'No server has news twice'.*/, "'No server has news twice': () => true,"),
      "Changed the claims and the seed: the teacher's version counts.",
    ],
    [
      'the layout of the claims',
      (text: string) =>
        text
          .replace(/=> Object/g, '=>\n        Object')
          .replace("'Every server has all news'", '"Every server has all news"'),
      '',
    ],
    ['all of the code', () => rightAnswer('broadcast'), ''],
  ])('says what an answer changed in vain: %s', async (_, change, said) => {
    const answer = await readAnswer(await exercise('broadcast'), change(given('broadcast')));
    expect(answer.ok && changesOf({ name: '', grade: '', ignored: answer.value.ignored })).toBe(said);
  });
});
