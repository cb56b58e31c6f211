import { describe, expect, it } from 'vitest';
import { RANK } from '../../../src/analysis/explore/breaking/blame.ts';
import { createBreaker } from '../../../src/analysis/explore/breaking/search.ts';
import { Search } from '../../../src/analysis/verify/search.ts';
import { parseJson } from '../../../src/core/scenario/json/from-json.ts';
import { toJson } from '../../../src/core/scenario/json/to-json.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { hasDeparted } from '../../../src/core/sim/changes/first-departures.ts';
import { withOriginalRules } from '../../../src/core/sim/changes/rule-changes.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { setCast } from '../../../src/store/cast-edits.ts';
import { setRule } from '../../../src/store/rule-edits.ts';
import { departuresOf } from '../../../src/story/departures.ts';
import { tellUntested } from '../../../src/story/outcome/changed-rules.ts';
import { scenarioOf } from '../../laws/run.ts';
import { runText } from '../../support/gallery-run.ts';
import { steps } from '../../support/run-queries.ts';

const LENGTHS = 'up-to-date "lastIndex >= myLastIndex"';
/** S1 has the longest log, but the oldest. */
const ELECTION =
  'raft processes=3 duration=100ms\ninitial S1 term=2 log=1,1,1,1\ninitial S2 log=1,2\ninitial S3 log=1,2\n@1ms trigger S1 timer=electionTimeout';
const raft = catalog('raft');
const ORIGINAL = raft.listing.flatMap(({ lines }) => lines).find(({ id }) => id === 'up-to-date').is;

function votersIn(lines) {
  const { trace } = runText(`${ELECTION}\n${lines}`);
  const events = Array.from({ length: trace.length }, (_, id) => trace.seen(id));
  return events.flatMap(({ kind, payload, process }) => (kind === 'send' && payload.granted ? process : [])).sort();
}

describe('a rule line for one process', () => {
  it.each([
    `rule S2 ${LENGTHS}`,
    'rule s2 up-to-date lastIndex >= myLastIndex',
    'Rule S2: Up-To-Date: “lastIndex >= myLastIndex”.',
    'rule S2 up-to-date "lastIndex >=\nmyLastIndex"',
    `rule S2.${LENGTHS}`,
  ])('is read from %s, and survives text and JSON', (line) => {
    const { scenario } = scenarioOf(`raft\n${line}`);
    expect(printText(scenario, raft)).toBe(`raft\nrule S2 ${LENGTHS}`);
    expect(toJson(scenario, raft).rules).toEqual({ 'S2.up-to-date': 'lastIndex >= myLastIndex' });
    expect(parseJson(toJson(scenario, raft), catalog).value).toEqual(scenario);
  });

  it.each([
    [`rule S9 ${LENGTHS}`, /"S9" is not a process of this run/],
    [`rule leader ${LENGTHS}`, /"leader" is not a process of this run/],
    ['rule S2 up-to-dat "true"', /did you mean "up-to-date"/],
    ['rule S2 "true"', /the id of a rule must follow/],
    ['rule S2 up-to-date "length > 1"', /lastTerm, lastIndex/],
  ])('is refused in %s', (line, message) => {
    expect(parseText(`raft\n${line}`, catalog).error).toMatchObject([
      { line: 2, message: expect.stringMatching(message) },
    ]);
  });

  it.each([
    ['', []],
    [`rule S2 ${LENGTHS}`, ['S2']],
    [`rule S3 ${LENGTHS}`, ['S3']],
    [`rule ${LENGTHS}\nrule S2 up-to-date "${ORIGINAL}"`, ['S3']],
    [`rule up-to-date "true"\nrule S3 up-to-date "false"`, ['S2']],
    [`@0.5ms..0.8ms crash S2\nrule S2 ${LENGTHS}`, ['S2']],
  ])('%j lets these vote for an outdated candidate: %j', (lines, voters) => {
    expect(votersIn(lines)).toEqual(voters);
  });

  it('is untested if only other processes use the rule', () => {
    const run = runText(`${ELECTION}\nrule S1 ${LENGTHS}`);
    expect(hasDeparted(run)).toBe(false);
    expect(String(tellUntested(run))).toContain('never uses the changed rule');
    expect(steps(run, 'role').filter(({ detail }) => detail.role === 'leader')).toEqual([]);
  });

  it('is told with the process’s name, also where it keeps the original', () => {
    const run = runText(
      `${ELECTION}\nname S3 "Old"\nrule S2 one-vote "true"\nrule ${LENGTHS}\nrule S3 up-to-date "${ORIGINAL}"`,
    );
    expect(
      departuresOf(run)
        .map(({ text }) => text.split('“')[0])
        .sort(),
    ).toEqual(['', 'For S2, ', 'Old keeps the original of ']);
  });

  it('stays when the rule changes for all, and goes with its process or when it says nothing new', () => {
    const { scenario } = scenarioOf(`raft processes=4\nrule S4 ${LENGTHS}`);
    const edited = setRule(raft, 'up-to-date', 'true')(scenario);
    expect(Object.keys(edited.rules)).toEqual(['up-to-date', 'S4.up-to-date']);
    expect(setRule(raft, 'up-to-date', 'true', 'S4')(edited).rules).toEqual({ 'up-to-date': 'true' });
    expect(withOriginalRules(edited, raft).rules).toBeUndefined();
    expect(setCast({ processes: ['S1', 'S2', 'S3'], clients: [] }, raft)(scenario).rules).toBeUndefined();
  });

  it.each(['S1', 'S2', 'S3'])('keeps verify from taking %s for any other server', (process) => {
    const { scenario, protocol } = scenarioOf(`raft processes=3 clients=0\nrule ${process} one-vote "true"`);
    const limits = { timeouts: 2, crashes: 0, duplicates: 0, losses: 0, depth: 8, states: 1e6 };
    const [reduced, whole] = ['all', 'none'].map((reductions) =>
      new Search(scenario, protocol, 'election-safety', limits, { reductions }).advance(Infinity),
    );
    expect(whole.actions.length).toBeGreaterThan(0);
    expect(reduced?.actions.length).toBe(whole.actions.length);
  });

  it.each(['S2', 'S5'])('for %s is kept in the breaking run that the search finds', async (process) => {
    const { scenario, protocol } = scenarioOf(`raft duration=1s\n@500ms C1 write x\nrule ${process} one-vote "true"`);
    const { firstLead, shortRun } = createBreaker({ scenario, protocol, kept: [] });
    const lead = await firstLead(0, 40, undefined);
    expect(lead.rank).toBeGreaterThanOrEqual(RANK.invariant);
    const found = runText(printText(shortRun(lead).scenario, protocol));
    expect(found.scenario.rules).toEqual(scenario.rules);
    expect(found.verdicts.some(({ holds }) => holds === false)).toBe(true);
  });
});
