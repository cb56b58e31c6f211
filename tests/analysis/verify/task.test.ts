/** From what is asked to what is answered: models, operations, and the run and story that show a violation. */
import { describe, expect, it } from 'vitest';
import { storyOf } from '../../../src/analysis/explore/story.ts';
import { violationIn } from '../../../src/analysis/explore/target.ts';
import { coverageOf } from '../../../src/analysis/verify/coverage.ts';
import type { Limits } from '../../../src/analysis/verify/search.ts';
import { readyTask } from '../../../src/analysis/verify/task.ts';
import { searchAll } from '../../../src/analysis/verify/together.ts';
import {
  defaultSettings,
  isSameSearch,
  maxOperations,
  scenarioToSearch,
} from '../../../src/app/tools/find-failure/settings.ts';
import { present } from '../../../src/core/base/assert.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { scenarioOf } from '../../laws/run.ts';

const LIMITS: Limits = { timeouts: 0, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 1_000_000 };
const HOST = { timeLeft: () => 1, wait: async () => undefined, onProgress: () => {} };
const FORGETS = 'raft processes=3 clients=0\nbreak forget-vote';
const COMMITS = 'raft processes=3 clients=1\n@0s C1 write x=a\nbreak commit-without-majority';

async function verify(text: string, limits: Partial<Limits>) {
  const { scenario, protocol } = scenarioOf(text);
  const ready = readyTask({ scenario, protocol, claim: undefined, limits: { ...LIMITS, ...limits } });
  if (!ready.ok) throw new Error(ready.error);
  const outcome = await searchAll(ready.value.task, [], HOST);
  const { search, found, unplaced } = outcome;
  const run = found && { scenario: found.shown, hit: violationIn(found.shown, protocol, found.violation.claim) };
  return {
    status: search.progress.status,
    unplaced,
    run,
    leftAside: coverageOf(ready.value, outcome).leftAside.join(' '),
  };
}

async function story(text: string, limits: Partial<Limits>) {
  const { scenario, hit } = present((await verify(text, limits)).run, 'violation');
  const { trace } = hit.simulation;
  const events = storyOf(trace, scenario.faults, hit.events).map((id) => trace.event(id));
  return {
    events,
    faults: events.flatMap((event) => (event.kind === 'fault' ? [scenario.faults[event.fault]?.kind] : [])),
  };
}

describe('every order', () => {
  it('restarts nothing under crash-stop', async () => {
    const answer = await verify(`${FORGETS}\nmodel process=crash-stop`, { timeouts: 2, crashes: 1 });
    expect(answer).toMatchObject({ status: 'complete', run: undefined, unplaced: 0 });
  });

  it.each(['timing=synchronous', 'gst=1s'])('leaves the bound of %s aside, and says so', async (model) => {
    const { run, unplaced, leftAside } = await verify(`${FORGETS}\nmodel ${model}`, { timeouts: 2, crashes: 1 });
    expect([run?.scenario.model.timing, run?.scenario.model.gst, unplaced]).toEqual([
      'partially-synchronous',
      undefined,
      0,
    ]);
    expect(leftAside).toContain('any message may be late');
  });

  it('says where clients do nothing', async () => {
    expect((await verify('two-phase-commit', {})).leftAside).toContain('No client');
    expect((await verify(COMMITS, { operations: 0 })).leftAside).toContain('No client');
    expect((await verify(COMMITS, {})).leftAside).not.toContain('No client');
  });

  it('shows a violation with the processes that were searched, though fewer would do', async () => {
    expect((await verify(COMMITS, { timeouts: 1 })).run?.scenario.processes).toEqual(['S1', 'S2', 'S3']);
  });
});

describe('the story of a violation', () => {
  it('tells of the crash in which a vote was forgotten, and of each timeout once', async () => {
    const { events, faults } = await story(FORGETS, { timeouts: 2, crashes: 1 });
    expect(events.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['crash', 'restart', 'timer']));
    expect(faults.filter((kind) => kind !== 'delay')).toEqual([]);
  });

  it('tells of both elections where an old leader answers a read', async () => {
    const text = 'raft processes=2 clients=1\n@0s C1 write x=a\n@0s C1 read x\nbreak leader-reads-locally';
    const leaders = (await story(text, { timeouts: 2 })).events.filter(
      (event) => event.kind === 'step' && event.detail.role === 'leader',
    );
    expect(leaders.map(({ process }) => process).sort()).toEqual(['S1', 'S2']);
  });
});

describe('the form', () => {
  it('adds writes where more operations are asked than the scenario has', async () => {
    const { scenario, protocol } = scenarioOf('raft\nbreak commit-without-majority');
    const settings = { ...defaultSettings(scenario, protocol), operations: 1 };
    const text = printText(scenarioToSearch({ kind: 'failure', scenario, protocol, settings }), protocol);
    expect((await verify(text, { timeouts: 1 })).run?.hit.message).toContain('commit');
  });

  it('adds a client for writes, and offers no operations where nobody can write', () => {
    const { scenario, protocol } = scenarioOf(FORGETS);
    const settings = { ...defaultSettings(scenario, protocol), operations: 1 };
    expect(printText(scenarioToSearch({ kind: 'failure', scenario, protocol, settings }), protocol)).toContain(
      'C1 write x=v1',
    );
    const mutex = scenarioOf('mutex');
    expect(maxOperations(mutex.scenario, mutex.protocol)).toBe(0);
  });

  it('keeps an answer for more time, and for nothing else', () => {
    const { scenario, protocol } = scenarioOf(FORGETS);
    const usual = defaultSettings(scenario, protocol);
    const changes = [{ seconds: 5 }, { crashes: 1 }, { processes: 2 }, { claim: 'one-leader' }];
    expect(changes.map((change) => isSameSearch(usual, { ...usual, ...change }))).toEqual([true, false, false, false]);
  });
});

it('names the steps that claims judge and that the budget is too small to reach', async () => {
  const unreached = async (timeouts) => {
    const { leftAside } = await verify('raft processes=2 clients=0', { timeouts });
    return /never happened in this search: [^.]*/.exec(leftAside)[0];
  };
  expect(await unreached(0)).toContain('“vote”');
  expect(await unreached(1)).not.toContain('“vote”');
  expect(await unreached(1)).toContain('“commit”');
});
