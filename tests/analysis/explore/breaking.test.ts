/** The search for a run that breaks because of a changed rule. Its limits here are tries, not time. */
import { describe, expect, it } from 'vitest';
import { failureIn, RANK } from '../../../src/analysis/explore/breaking/blame.ts';
import { createBreaker, findLeads } from '../../../src/analysis/explore/breaking/search.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { exploreScenario } from '../../../src/node/api/explore.ts';
import { openText } from '../../../src/node/api/open-scenario.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

const RAFT = 'raft duration=1s\ntitle "Mine"\n@500ms C1 write x';
const PAXOS = 'consensus duration=1s\ntitle "Mine"\n@100ms C1 write x=red\n@110ms C2 write x=blue';

async function search(text: string, count: number, threads = 1, from = undefined) {
  const { scenario, protocol } = await openText(text);
  const breakers = Array.from({ length: threads }, () => createBreaker({ scenario, protocol, kept: [] }));
  const sharing = { count, batch: threads, seconds: Number.POSITIVE_INFINITY, now: () => 0, onProgress() {} };
  const searchers = breakers.map(({ firstLead }) => firstLead);
  let standing = from;
  for await (const next of findLeads(searchers, sharing, from)) standing = next;
  return { ...standing, found: standing.lead && printText(breakers[0].shortRun(standing.lead).scenario, protocol) };
}

async function blamed(text: string) {
  const { scenario, protocol } = await openText(text);
  return failureIn(scenario, protocol, RANK.none)?.hit.target.id;
}

describe('the search for a breaking run', () => {
  it.each([
    ['one-vote "true"', 'election-safety', RAFT],
    ['up-to-date "lastIndex >= myLastIndex"', 'acknowledged-survives', RAFT],
    ['follower-commit "leaderCommit"', 'can-go-on', RAFT],
    ['may-accept "true"', 'agreement', PAXOS],
    ['backs-off "false"', 'termination', PAXOS],
    ['enough-accepts "accepts = acceptors"', 'write', PAXOS],
  ])('shows that rule %s fails at %s', async (rule, target, base) => {
    const { lead, found } = await search(`${base}\nrule ${rule}`, 40);
    expect(lead.target).toBe(target);
    expect(found).not.toMatch(/^(title|notes|break) /m);
    const run = runText(found);
    expect(run.scenario.faults.length).toBeLessThanOrEqual(4);
    expect(outcomeOf(run).result).toBe('broken');
    expect(runText(found.replace(`rule ${rule}`, '')).verdicts.filter(({ holds }) => holds === false)).toEqual([]);
  });

  it.each([
    // Flexible Paxos: half of an even number of acceptors meets every majority.
    ['enough-accepts "accepts >= acceptors / 2"', PAXOS.replace('consensus', 'consensus processes=P1,P2,A1,A2,A3,A4')],
    ['next-round "myRound + 1"', PAXOS],
    ['one-vote "votedFor = none"', RAFT],
  ])('finds nothing against the safe rule %s', async (rule, base) => {
    expect(await search(`${base}\nrule ${rule}`, 150)).toEqual({ tried: 150 });
  });

  it('finds only a stall in Flexible Paxos that waits for every promise', async () => {
    const rules = 'rule enough-promises "promises = acceptors"\nrule enough-accepts "accepts >= 1"';
    expect((await search(`${PAXOS}\n${rules}`, 100)).lead.rank).toBe(RANK.stall);
  });

  it('gives the same run on more threads, and when it goes on from a shorter search', async () => {
    const text = `${PAXOS}\nrule stored-accept "none"`;
    const whole = await search(text, 100);
    const part = await search(text, 2);
    expect(part.found).toBeUndefined();
    expect(await search(text, 100, 3, part)).toEqual(whole);
  });

  it.each([
    ['enough-copies "true"', 0],
    ['one-vote "votedFor = none"', undefined],
  ])('tries the own run of rule %s, even if the time is up before a worker answers', async (rule, position) => {
    const { scenario, protocol } = await openText(`${RAFT}\nrule ${rule}`);
    const { firstLead } = createBreaker({ scenario, protocol, kept: [] });
    const slow = (...given) => new Promise((resolve) => setTimeout(() => resolve(firstLead(...given))));
    const sharing = { count: 2, batch: 4, seconds: 10, now: () => 0, wait: async () => {}, onProgress() {} };
    const { value } = await findLeads([slow], sharing).next();
    expect([value.tried, value.lead?.position]).toEqual([1, position]);
  });

  it('does not blame the rule for what a flaw breaks', async () => {
    expect(await blamed(`${textOf('consensus/ignore-accepted')}\nrule next-round "myRound + 2"`)).toBeUndefined();
  });

  it('does not count a run with a wipe or an impossible start', async () => {
    const text = `${RAFT}\nrule enough-copies "true"`;
    expect(await blamed(text)).toBeDefined();
    expect(await blamed(`${text}\n@900ms wipe S1`)).toBeUndefined();
    expect(await blamed(`${text}\ninitial S1 log=1,7 term=7`)).toBeUndefined();
  });
});

it('lets explore look for a process that cannot go on', async () => {
  const opened = await openText(`${textOf('raft/far-behind')}\nrule follower-commit "leaderCommit"`);
  const { found, scenario } = await exploreScenario(opened, { find: 'can-go-on' });
  expect(found).toBe('can-go-on');
  expect(scenario).toContain('rule follower-commit');
});

describe('explore under a changed rule', () => {
  const CALM = 'two-phase-commit duration=3s\nnetwork delay=10..40ms\n@50ms..2.5s every=300ms C1 write x';

  it.each([{ seconds: 0 }, { find: 'nobody-left-in-doubt' }])(
    'answers with the kept run, given %j',
    async (options) => {
      const { found, scenario } = await exploreScenario(await openText(`${CALM}\nrule in-doubt "none"`), options);
      expect(found).toBe('nobody-left-in-doubt');
      expect(outcomeOf(runText(scenario)).result).toBe('broken');
    },
  );

  it('keeps to the given scenario if the search is restricted', async () => {
    const options = { find: 'nobody-left-in-doubt', seeds: '1-2', faults: 0 };
    expect(await exploreScenario(await openText(`${CALM}\nrule in-doubt "none"`), options)).toBeNull();
  });
});
