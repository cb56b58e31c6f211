/** Each exercise of the ladder can be solved, and its usual mistakes fail for the right reason. */
import { describe, expect, it } from 'vitest';
import { LADDER, nextOnLadder } from '../../../src/app/document/catalog/exercises/exercises.ts';
import { reasonOf } from '../../../src/teach/grade/grade-table.ts';
import { exerciseIn, gradeOf } from './grading.ts';
import { edited, given, read, rightAnswer, WRONG } from './ladder-answers.ts';

const SLOW = { timeout: 120_000 };
const LINEARIZABLE = /^Clients see one up-to-date copy/;

/** Only the first run counts here. The search is the whole one. */
const grade = async (name, text) => gradeOf(await exerciseIn(given(name), 1), text);

describe.each(Object.keys(LADDER))('%s', SLOW, (name) => {
  it('is not solved by its starter', async () => {
    expect((await grade(name, given(name))).failures).not.toEqual([]);
  });

  it('is solved by a right answer, with room for one that has five times the states', async () => {
    const graded = await grade(name, rightAnswer(name));
    expect(graded.solved, reasonOf({ name, grade: graded, ignored: [] })).toBe(true);
    expect(graded.orders.states * 5).toBeLessThan((await exerciseIn(given(name))).task.verify.states);
  });

  it.each(WRONG[name])('is not solved by an answer that %s', async (_, foundBy, claim, ...edits) => {
    const { solved, failures, missing, orders } = await grade(name, edited(rightAnswer(name), edits));
    expect({
      solved,
      claim: failures[0]?.claim ?? missing[0],
      foundBy: orders?.kind === 'broken' ? 'orders' : 'runs',
    }).toEqual({
      solved: false,
      claim: claim === 'linearizable' ? expect.stringMatching(LINEARIZABLE) : claim,
      foundBy,
    });
  });
});

describe('a register whose write-back is switched off by a flaw of its own', SLOW, () => {
  const answer = read('answers/abd-no-write-back.scenario');

  it('fails the runs of the exercise', async () => {
    expect((await grade('register', answer)).failures[0]?.claim).toMatch(LINEARIZABLE);
  });

  it('fails the search where no run shows it', async () => {
    const calm = await exerciseIn(given('register').replace(/^.* partition S1.*\n/gm, ''), 1);
    const { held, orders, failures } = await gradeOf(calm, answer);
    expect({ held, orders }).toMatchObject({ held: 1, orders: { kind: 'broken', moves: 14 } });
    expect(failures[0]?.claim).toMatch(LINEARIZABLE);
  });
});

it('leads from each exercise to the next', async () => {
  const rungs = Object.values(LADDER);
  const titles = await Promise.all(rungs.map(async ({ text }) => (await exerciseIn(text)).scenario.title));
  expect(titles.map(nextOnLadder)).toEqual([...rungs.slice(1), undefined]);
});
