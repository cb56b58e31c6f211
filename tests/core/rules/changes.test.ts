import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { parseJson } from '../../../src/core/scenario/json/from-json.ts';
import { toJson } from '../../../src/core/scenario/json/to-json.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { decisionsAt } from '../../../src/core/sim/engine/decisions.ts';
import { advance, amend, begin, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { verify } from '../../../src/node/api/index.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { setRule } from '../../../src/store/rule-edits.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { nextUse } from '../../../src/story/next-use.ts';
import { lossBeside, originalRun } from '../../../src/story/outcome/changed-rules.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { printed, scenarioOf } from '../../laws/run.ts';
import { galleryRun } from '../../support/gallery-run.ts';

const LENGTHS = 'rule up-to-date "lastIndex >= myLastIndex"';
const ELECTION =
  'raft processes=3 duration=100ms\ninitial S1 term=2 log=1,1,1,1\ninitial S2 log=1,2\ninitial S3 log=1,2\n@1ms trigger S1 timer=electionTimeout';
const raft = catalog('raft');
const runOf = (text) => runToEnd(scenarioOf(text).scenario, scenarioOf(text).protocol);

it('a request that the original rules never send does not count as their success', () => {
  const waits = 'when "step role role=leader on S1" C1 read x';
  const run = runOf(`${ELECTION.replace('100ms', '1s')}\n${waits}\n@5ms isolate C1\nset maxTries=1\n${LENGTHS}`);
  const original = atOnce(originalRun(run));
  expect([run, original].map(({ trace }) => trace.operations.length)).toEqual([1, 0]);
  expect(atOnce(lossBeside(run, original))?.kind).not.toBe('work');
});

describe('a rule line', () => {
  it.each([
    LENGTHS,
    'rule up-to-date lastIndex >= myLastIndex',
    'Rule Up-To-Date: “lastIndex >= myLastIndex”.',
    "rule up-to-date = 'lastIndex >= myLastIndex' # lengths",
    'rule up-to-date "lastIndex >=\nmyLastIndex"',
  ])('is read from %s, and survives text and JSON', (line) => {
    const { scenario } = scenarioOf(`raft\n${line}`);
    expect(printText(scenario, raft)).toBe(`raft\n${LENGTHS}`);
    expect(parseJson(toJson(scenario, raft), catalog).value).toEqual(scenario);
  });

  it.each([
    ['raft\nrule up-to-dat "true"', /line 2.*did you mean "up-to-date"/],
    ['raft\nrule __proto__ "true"', /not a rule of raft/],
    ['raft\nrule up-to-date "length > 1"', /line 2.*lastTerm, lastIndex/],
    [`raft\n${LENGTHS}\n${LENGTHS}`, /line 3.*already set/],
    ['two-phase-commit\nrule in-doubt "comit"', /did you mean "commit"/],
    ['links\nrule a "true"', /no rules/],
  ])('in %j is refused with its cause', (text, message) => {
    expect(() => scenarioOf(text)).toThrow(message);
  });

  it('that repeats the original is dropped, unless it undoes a flaw', () => {
    const line = 'rule own-term "(entryTerm==currentTerm)"';
    expect(scenarioOf(`raft\n${line}`).scenario).toEqual(scenarioOf('raft').scenario);
    const { scenario } = galleryRun('raft/figure-8-broken');
    expect(outcomeOf(runOf(`${printText(scenario, raft)}\n${line}`)).result).not.toBe('broken');
  });

  it('takes the place of a flaw, whose other changes stay', () => {
    const { scenario, protocol } = scenarioOf('consensus\nbreak minority-quorum no-back-off');
    const edited = setRule(protocol, 'enough-promises', 'promises > acceptors / 2')(scenario);
    expect([edited.flaws, Object.keys(edited.rules)]).toEqual([['no-back-off'], ['enough-accepts']]);
  });
});

describe('a changed rule', () => {
  it('belongs to its run alone, and an edit takes it in and out', () => {
    const alone = [ELECTION, `${ELECTION}\n${LENGTHS}`].map(runOf);
    let runs = alone.map(({ scenario }) => begin(scenario, raft));
    for (let at = 0; at <= 100_000; at += 1000) runs = runs.map((run) => advance(run, at));
    expect(runs.map(printed)).toEqual(alone.map(printed));
    const swapped = alone.map(({ scenario }, place) => advance(amend(alone[1 - place], scenario), 100_000));
    expect(swapped.map(printed)).toEqual(alone.map(printed));
    const facts = { lastTerm: 1, lastIndex: 4, myLastTerm: 2, myLastIndex: 2 };
    expect(runs.map((run) => atOnce(nextUse(run, 'up-to-date', -1)))).toMatchObject([
      { facts, result: false },
      { facts, result: true },
    ]);
  });

  it('that leaves a process without a next step is a result', () => {
    const run = runOf(
      'raft processes=3 duration=2s\nset batch=1\n@0s..1s isolate S3\n@0s..2s snooze S3\n@500ms..800ms every=100ms C1 write x\nrule follower-commit "leaderCommit"',
    );
    expect(outcomeOf(run)).toMatchObject({
      result: 'broken',
      text: expect.stringContaining('S3 cannot go on: it has no entry 2'),
    });
  });

  it('halts a process in a flood, which is a limit of the lab and breaks no claim', () => {
    const run = runOf(
      'raft processes=16 duration=3s\nnetwork delay=2s\nset electionTimeout=20ms..2s\nrule random-timeout "false"',
    );
    expect(run.status).toBe('finished');
    expect(run.verdicts.at(-1)).toMatchObject({
      claim: 'can-go-on',
      holds: null,
      message: expect.stringContaining('flood'),
    });
  });

  it.each([
    ['one-vote "true"', 'one-vote-a-term'],
    ['follower-commit "1"', 'can-go-on'],
  ])('%s is checked by verify', async (rule, claim) => {
    const { violation } = await verify(`raft processes=3\nrule ${rule}`, { timeouts: 2, workers: 1 });
    expect(violation.claim).toBe(claim);
  });
});

it('decisions are the same in any order of asking', () => {
  const run = galleryRun('raft/figure-8');
  const events = [...Array(run.trace.length).keys()];
  const ask = (id) => JSON.stringify(decisionsAt(run, id).map(({ rule, expression, ...rest }) => [rule.id, rest]));
  const forwards = events.map(ask);
  expect(events.toReversed().map(ask).reverse()).toEqual(forwards);
  expect(forwards.join()).toContain(
    '["own-term",{"facts":{"entryTerm":2,"currentTerm":4},"result":false,"process":"S1"',
  );
});

it('a breaking run has moments for the last difference, and for what its claim cites', () => {
  const { scenario, protocol } = galleryRun('consensus/accept-is-no-promise');
  const run = runToEnd({ ...scenario, flaws: [], title: '', rules: { 'accept-promises': 'false' } }, protocol);
  const [cited] = run.verdicts.find(({ claim }) => claim === 'agreement').events;
  const lower = run.trace
    .steps('accept')
    .findLast(
      (id) => run.trace.event(id).detail.ballot.process === 'P1' && run.trace.event(id).detail.ballot.round === 1,
    );
  expect(moments(run).map(({ at }) => at)).toEqual(expect.arrayContaining([run.trace.at(cited), run.trace.at(lower)]));
});

it('two events with one number are not told as one event', () => {
  const { scenario, protocol } = galleryRun('lamport/count-forward');
  const { verdicts } = runToEnd({ ...scenario, rules: { 'on-send': 'clock', 'on-local': 'clock' } }, protocol);
  expect(verdicts[0].holds).toBe(false);
  expect(verdicts[0].message).not.toMatch(/Event (\d+ of \w+) happened before event \1/);
});
