/** The answers to the topics' questions. */
import { expect, it } from 'vitest';
import { verify } from '../../src/node/api/index.ts';
import { protocols } from '../../src/protocols/catalog.ts';
import { questionsOf } from '../../src/protocols/questions.ts';
import { runText } from '../support/gallery-run.ts';

/** The timeouts and crashes of the budget. For a no, also a line that makes it a yes within that budget. */
const ANSWERS = {
  'raft/two-leaders': [true, 2, 0],
  'raft/two-leaders-in-one-term': [false, 2, 1, 'break forget-vote'],
  'raft/replaced-leader-commits': [true, 2, 0],
  'raft/majority-entry-overwritten': [true, 2, 0],
  'raft/longest-log-wins': [false, 2, 0, 'break no-up-to-date-check'],
  'consensus/different-values-accepted': [true, 0, 0],
  'consensus/different-values-decided': [false, 0, 0, 'break ignore-accepted'],
  'consensus/accept-after-decision': [true, 0, 0],
  'consensus/majority-value-loses': [true, 0, 0],
  'two-phase-commit/split-decision': [false, 2, 1, 'break forget-vote'],
  'two-phase-commit/abort-after-all-yes': [true, 1, 0],
  'two-phase-commit/all-prepared': [false, 3, 1, 'break guess-when-in-doubt'],
  'two-phase-commit/commit-without-coordinator': [true, 1, 0],
  'three-phase-commit/commit-without-coordinator': [true, 2, 1],
  'three-phase-commit/split-decision': [true, 2, 1],
  'three-phase-commit/commit-after-a-no': [false, 2, 1],
  'quorum/stale-read': [false, 0, 0, 'set W=1'],
  'quorum/stale-read-from-one': [true, 0, 0],
  'quorum/new-then-old': [true, 0, 0],
  'quorum/new-then-old-with-write-back': [false, 0, 0, 'break no-write-back'],
  'chain/read-before-answer': [true, 0, 0],
  'chain/stale-read': [false, 0, 0, 'break reply-from-head'],
  'chain/stored-write-lost': [true, 1, 0],
};

const lists = protocols.map(async ({ id }) => (await questionsOf(id)).map((one) => [`${id}/${one.id}`, one]));
const questions = new Map((await Promise.all(lists)).flat());

it('every question has an answer here', () => {
  expect([...questions.keys()].sort()).toEqual(Object.keys(ANSWERS).sort());
});

it.each(Object.entries(ANSWERS))('%s: %j', { timeout: 60_000 }, async (name, [answer, timeouts, crashes, change]) => {
  const { title, text } = questions.get(name);
  const { scenario, protocol, matches } = runText(text);
  expect(title).toMatch(/\b[Cc]an .*\?$/);
  expect(protocol.whyImpossibleStart?.(scenario)).toBeUndefined();
  // The scenario's own run must not give the answer away.
  expect(matches.map(({ situation }) => situation)).not.toContain('goal');
  const reached = async (one) => (await verify(one, { claim: 'goal', timeouts, crashes })).goal.reached;
  const { goal } = await verify(text, { claim: 'goal', timeouts, crashes });
  expect(goal.reached).toBe(answer);
  // With either advice, the page would say "Not found".
  expect(goal.note ?? '').not.toMatch(/Warning|Check the value|Either it cannot happen/);
  if (change !== undefined) expect(await reached(`${text}${change}`)).toBe(true);
});
