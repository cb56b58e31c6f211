/** The three answers are never confused. */
import { describe, expect, it } from 'vitest';
import { answerOf } from '../../../../src/app/tools/find-failure/answer.ts';
import {
  defaultSettings,
  ownRunOf,
  resized,
  scenarioToSearch,
} from '../../../../src/app/tools/find-failure/settings.ts';
import { scenarioOf } from '../../../laws/run.ts';

const { scenario, protocol } = scenarioOf(
  'raft processes=3 clients=1\n@0s C1 write x=a\n@1s crash S3\ninitial S1 term=2\ninitial S3 term=2\ngoal "S1.term > 9"',
);
const LIMITS = { timeouts: 2, crashes: 1, duplicates: 0, losses: 0 };
const RUN = { text: 'raft' };

function answer(random: object, complete: object, kind = 'goal') {
  const question = { kind, scenario, protocol, settings: defaultSettings(scenario, protocol, kind) };
  return answerOf(question, { status: 'done', done: 1200, ...random }, { status: 'done', states: 9, ...complete });
}

const report = (answer: string, coverage = {}) => ({ report: { answer, limits: LIMITS, states: 9, coverage } });

function questionOf(text: string, settings: object = {}, kind = 'goal') {
  const asked = scenarioOf(text);
  return { kind, ...asked, settings: { ...defaultSettings(asked.scenario, asked.protocol, kind), ...settings } };
}

describe('the answer', () => {
  it('is never only after a complete search, and names its budget', () => {
    expect(answer({}, report('never'))).toMatchObject({
      kind: 'never',
      details: [
        'An initial state is set for S1 and S3.',
        'With more, it may happen. Each timer that fires costs a timeout, so check that this budget is enough for your question.',
      ],
      method: [
        'Every order of events was tried for 3 processes and 1 operation, with at most 2 timeouts and at most 1 crash.',
        '1,200 random runs, not limited to this budget, found nothing.',
      ],
    });
    for (const complete of [report('idle'), report('unchecked'), report('limit'), { status: 'failed' }, {}])
      expect(answer({}, complete).kind).toBe('not-found');
  });

  it('is not found if a part of the goal was out of reach, and names it', () => {
    const test = { path: ['term'], by: '>', value: 9, isNegated: false };
    const unseen = { part: { kind: 'state', places: [['on', 'S1']], test }, reason: 'far', values: [3, 2] };
    const { kind, details } = answer({}, report('vacuous', { unseen }));
    expect(kind).toBe('not-found');
    expect(details.join(' ')).toMatch(/at most 2 timeouts.*“S1.term > 9” never occurred.*were: 2, 3\./);
  });

  it('is not found if the only run has a timeout that the chosen faults cannot cause', () => {
    expect(answer({}, report('found'))).toMatchObject({
      kind: 'not-found',
      details: [expect.stringContaining('even when nobody has failed')],
    });
  });

  it('names the options and flaws that it assumes', () => {
    const question = questionOf('quorum\nset R=1 writeBack=true\nbreak no-write-back\ngoal "S1.value = a"');
    const { details } = answerOf(question, { status: 'done', done: 0 }, { status: 'done', ...report('never') });
    expect(details.join(' ')).toMatch(/Options: R=1 writeBack=true\. A rule is left out: \w/);
  });

  it('says what the operations of one or several clients mean for it', () => {
    const detailsFor = (second: string, random: object, complete: object) =>
      answerOf(
        questionOf(`quorum clients=2\n@1s C1 write x=a\n@2s ${second} read x\ngoal "S1.value = a"`),
        { status: 'done', done: 0, ...random },
        { status: 'done', ...complete },
      ).details.join(' ');
    expect(detailsFor('C1', {}, report('never'))).toContain('One client made all operations');
    expect(detailsFor('C2', {}, report('never'))).not.toContain('One client');
    expect(detailsFor('C2', { result: RUN }, {})).toContain('chooses when each process acts');
    expect(detailsFor('C1', { result: RUN }, {})).not.toContain('chooses when');
  });

  it('advises to compare numbers only if the goal has high ones', () => {
    const adviceFor = (goal: string) =>
      answerOf(questionOf(`consensus\ngoal "${goal}"`), { done: 0 }, { states: 9, ...report('limit') }).details.at(-1);
    expect(adviceFor('A1.acceptedBallot = 18.P1')).toMatch(/^High numbers.*initial state/);
    expect(adviceFor('A1.acceptedBallot = 2')).toMatch(/^Set an initial state/);
  });

  it('has the budget in its headline, and why no larger one is complete', () => {
    const budget = 'Not reached with at most 2 timeouts and at most 1 crash.';
    const headline = (end: object) => answer({}, { ...report('never'), ...end }).headline;
    expect(headline({})).toBe(budget);
    expect(headline({ ranOutOf: 'time' })).toBe(`${budget} The time ran out before more was checked.`);
    expect(headline({ status: 'stopped' })).toBe(`${budget} The search was stopped before more was checked.`);
  });

  it('says first that a run is outside the model, until one within it is found', () => {
    const complete = { result: { ...RUN, leavesModel: true } };
    expect(answer({}, complete).headline).toMatch(/^Outside/);
    expect(answer({ status: 'done', result: RUN }, complete).kind).toBe('yes');
  });

  it('is the one so far after Stop', () => {
    expect(answer({ status: 'running' }, report('never')).kind).toBe('searching');
    expect(answer({ status: 'stopped' }, { status: 'stopped', ...report('never') }).kind).toBe('never');
  });

  it('is a run if there is one, whatever a smaller budget has shown', () => {
    expect(answer({ status: 'done', result: RUN }, report('never')).kind).toBe('yes');
    expect(answer({ status: 'done', result: RUN }, report('never'), 'failure').kind).toBe('violated');
  });

  it('does not call a run small if shrinking was stopped', () => {
    expect(answer({ status: 'stopped', result: RUN }, {})).toMatchObject({
      details: ['An initial state is set for S1 and S3.'],
      method: [],
    });
  });
});

describe('the scenario that is searched', () => {
  const TEXT =
    'raft processes=3\nnetwork loss=0.1\n@1s..3s every=1s C1 write x\n@1s crash S3\n@2s isolate S1\n@2s trigger S2 timer=electionTimeout';

  it('has only the chosen number of operations, for a goal', () => {
    const { workload } = scenarioToSearch(questionOf(TEXT, { operations: 2 }));
    expect(workload.map(({ value, when }) => [value, when.at])).toEqual([
      ['1', 1_000_000],
      ['2', 2_000_000],
    ]);
    expect(scenarioToSearch(questionOf(TEXT, { operations: 2 }, 'failure')).workload[0].when.every).toBe(1_000_000);
  });

  it('comes after the own run, unless the user has chosen fewer operations', () => {
    const long = 'raft processes=3\n@1s..3s every=100ms C1 write x';
    expect(ownRunOf(questionOf(long)).workload).toEqual(scenarioOf(long).scenario.workload);
    expect(ownRunOf(questionOf(long, { operations: 1 }))).toBeUndefined();
  });

  it('has no fault of a kind that is switched off', () => {
    const { faults, network } = scenarioToSearch(questionOf(TEXT, { kinds: ['crash'] }));
    expect([faults.map(({ kind }) => kind), network.loss]).toEqual([['crash'], 0]);
    expect(scenarioToSearch(questionOf(TEXT)).faults).toHaveLength(3);
  });
});

describe('a question with fewer processes', () => {
  it('keeps the goal and the start state of those that stay', () => {
    const { goal, initial, faults } = resized(scenario, protocol, 2);
    expect([goal, Object.keys(initial), faults]).toEqual(['S1.term > 9', ['S1'], []]);
  });
});
