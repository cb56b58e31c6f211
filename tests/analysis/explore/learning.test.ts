/** The search that learns. A guided try depends only on its number, so a test names one that hits. */
import { describe, expect, it } from 'vitest';
import { abstractionOf, cellOf } from '../../../src/analysis/explore/learning/abstraction.ts';
import { progressOf } from '../../../src/analysis/explore/learning/progress.ts';
import { guidedSchedule, guidedTry } from '../../../src/analysis/explore/learning/tries.ts';
import { triesOf } from '../../../src/analysis/explore/search.ts';
import { aimedSpace } from '../../../src/analysis/explore/space.ts';
import { hitIn, safetyClaimsOf, targetNamed } from '../../../src/analysis/explore/target.ts';
import { System } from '../../../src/analysis/verify/system.ts';
import { explore } from '../../../src/node/api/index.ts';
import { openScenario } from '../../../src/node/api/open-scenario.ts';

async function walkingOf(text: string, claim?: string) {
  const { scenario: base, protocol } = await openScenario(text);
  return { base, protocol, targets: claim === undefined ? safetyClaimsOf(protocol) : [targetNamed(protocol, claim)] };
}

function firstWalk(walking, moves: number) {
  for (let number = 1; number <= 10; number += 1) {
    const scenario = guidedTry(walking, number, moves);
    if (scenario !== undefined) return scenario;
  }
  return undefined;
}

const STALE_VOTES = 'raft duration=2s\n@1s C1 write x\nrule vote-counts "granted"';
const code = (module: string) => `custom processes=2 duration=1s\n---\nexport default {${module}}`;

describe('a cell', () => {
  const cell = (...values) => cellOf(values.map((value) => abstractionOf(value, ['S1', 'S2'])));

  it('ignores names, the order of processes and the size of numbers', () => {
    expect(cell(['S1', [1, 2]], ['S2', [1]])).toBe(cell(['S1', [4]], ['S1', [4, 9]]));
  });

  it('keeps the order of numbers across processes, and other values', () => {
    expect(cell([1, 2], [1])).not.toBe(cell([1, 2], [2]));
    expect(cell('tea')).not.toBe(cell('coffee'));
  });
});

describe('a guided try', () => {
  it('gives a short run by hand that the simulator confirms, and that needs the changed rule', async () => {
    const walking = await walkingOf(STALE_VOTES);
    const { rules, ...plain } = firstWalk(walking, 8_000);
    expect(plain.processes).toHaveLength(3);
    expect(plain.faults[0].kind).toBe('hold');
    expect(plain.faults.length).toBeLessThan(15);
    expect(hitIn({ ...plain, rules }, walking.protocol, ...walking.targets)).toBeDefined();
    expect(hitIn(plain, walking.protocol, ...walking.targets)).toBeUndefined();
  });

  it('is the same for the same number', async () => {
    const walking = await walkingOf(STALE_VOTES);
    expect(firstWalk(walking, 8_000)).toEqual(firstWalk(walking, 8_000));
  });

  it('tries the picks of code, and a claim that reads the history', async () => {
    const walking = await walkingOf(
      code(`
  state: {},
  start(state, node) { node.after(10, 'roll') },
  timers: { roll(state, node) { node.step('rolled', { eyes: node.pick([1, 2, 3, 4, 5, 6]) }) } },
  always: { 'No two sixes': (nodes, run) => run.steps.filter((step) => step.name === 'rolled' && step.eyes === 6).length < 2 },`),
      'No two sixes',
    );
    expect(hitIn(firstWalk(walking, 2_000), walking.protocol, ...walking.targets)).toBeDefined();
  });

  it.each([
    ['a model that bounds delays', `${STALE_VOTES}\nmodel timing=synchronous`],
    ['a protocol that needs clocks', '#/lease/pause-outlives-lease'],
    [
      'code that reads the time',
      code('state: { at: 0 }, start(state, node) { state.at = node.now }, always: { no: () => false }'),
    ],
  ])('is not made for %s', async (_, text) => {
    expect(firstWalk(await walkingOf(text), 8_000)).toBeUndefined();
  });

  it('ends when it is late', async () => {
    const walking = await walkingOf('raft\n@1s C1 write x');
    let asked = 0;
    expect(guidedTry({ ...walking, isLate: () => ++asked === 3 }, 1, Number.POSITIVE_INFINITY)).toBeUndefined();
    expect(asked).toBe(3);
  });
});

describe('a search', () => {
  it('walks at the positions of its schedule, unless its faults are restricted', async () => {
    const walking = await walkingOf('raft processes=3 clients=0 duration=1s\nbreak forget-vote');
    const movesAt = guidedSchedule(walking.base, walking.protocol);
    const positions = Array.from({ length: 250 }, (_, index) => index).filter((one) => movesAt(one) > 0);
    expect(positions.map(movesAt)).toEqual([8_000, 40_000, 40_000]);
    const space = aimedSpace(walking.base, walking.protocol);
    const firstFault = (more) =>
      triesOf({ ...walking, space: { ...space, ...more }, shard: { index: 0, count: 1 } })(positions[1])?.scenario
        .faults[0].kind;
    expect(firstFault({})).toBe('hold');
    expect(firstFault({ kinds: ['crash'] })).not.toBe('hold');
    expect(firstFault({ faults: 3 })).not.toBe('hold');
  });

  it('keeps the processes, options, initial state and requests of a question', async () => {
    const { scenario } = await explore(
      `raft processes=4 clients=1 duration=1s
set batch=2
initial S4 term=1
@100ms C1 write x=a
@200ms C1 write x=b
goal "some(length(log) = 2)"`,
      { seconds: 600 },
    );
    expect(scenario).toMatch(/^raft processes=4.*set batch=2.*initial S4 term=1/s);
    expect(scenario.match(/C\d \w+ x\S*/g)).toEqual(['C1 write x=a', 'C1 write x=b']);
  });
});

describe('a walk for a goal', () => {
  /** The kinds of fault in the run of the first guided try. */
  async function kindsIn(goal: string, kinds: readonly string[]) {
    const walking = await walkingOf(`raft processes=3 clients=0 duration=1s\ngoal "${goal}"`, 'goal');
    const { base, protocol } = walking;
    const movesAt = guidedSchedule(base, protocol);
    const first = Array.from({ length: 100 }, (_, position) => position).find((position) => movesAt(position) > 0);
    const space = { ...aimedSpace(base, protocol), kinds };
    return triesOf({ ...walking, space, shard: { index: 0, count: 1 } })(first)?.scenario.faults.map(
      ({ kind }) => kind,
    );
  }

  it('counts the entries of a log, its length and the events so far as progress', async () => {
    const { base, protocol } = await walkingOf(
      `raft processes=3 clients=0
initial S1 term=3 log=1,2
initial S2 term=3 log=1,3,3
goal "S1.log = [1,2] and S2.log = [1,2] and crash on S3"`,
    );
    const system = new System(base, protocol, 'goal', { timeouts: 0, crashes: 1, duplicates: 0, losses: 0 });
    const progress = progressOf(system);
    system.begin();
    const before = progress();
    system.act({ kind: 'crash', lane: 2 });
    // Four parts are true, and the numbers have reached the goal's highest, 2.
    expect([before.share, progress().share]).toEqual([2 ** 4 * 3 ** 2, 2 ** 5 * 3 ** 2]);
    expect(progress().key).not.toBe(before.key);
  });

  it('keeps to the kinds of fault that are switched on', async () => {
    expect(await kindsIn('S1.role = down', ['crash', 'delay'])).toEqual(['hold', 'crash']);
    expect(await kindsIn('S1.role = down', ['delay'])).toBeUndefined();
    expect(await kindsIn('S1.role = candidate', ['delay'])).toEqual(['hold', 'trigger']);
    expect(await kindsIn('S1.role = candidate', ['crash'])).toBeUndefined();
  });
});
