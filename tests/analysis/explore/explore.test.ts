/** The search for a failure: what is tried, what shards make of it, what shrinking keeps, what the story says. */
import { describe, expect, it } from 'vitest';
import { countOf, firstHitOf, triesOf } from '../../../src/analysis/explore/search.ts';
import { compareSize, measure, shrink } from '../../../src/analysis/explore/shrink.ts';
import { ADDABLE, type SeedSpace, sizeOf, tryOf } from '../../../src/analysis/explore/space.ts';
import { storyOf } from '../../../src/analysis/explore/story.ts';
import type { Found } from '../../../src/analysis/explore/target.ts';
import { hitIn, targetsOf } from '../../../src/analysis/explore/target.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { scenarioOf, whole } from '../../laws/run.ts';
import { protocols } from '../../support/tested-protocols.ts';

const BROKEN = `raft seed=42 duration=4s
title "To be found"
@1s..3.5s every=200ms C1 write x
break commit-without-majority`;
const SPACE: SeedSpace = { seeds: [1, 20], kinds: ['partition', 'crash', 'drop'], faults: 2, delays: false };

function targetNamed(id: string) {
  const target = targetsOf(scenarioOf(BROKEN).protocol).find((one) => one.id === id);
  if (target === undefined) throw new Error(`no target ${id}`);
  return target;
}

function searched(text: string, find: string, space = SPACE, shard = { index: 0, count: 1 }): Found | undefined {
  const { scenario: base, protocol } = scenarioOf(text);
  const tries = triesOf({ base, protocol, targets: [targetNamed(find)], space, shard });
  const position = firstHitOf(tries, 0, countOf({ space, shard }));
  return position === undefined ? undefined : tries(position);
}

describe('the space', () => {
  const { scenario: base, protocol } = scenarioOf(BROKEN);

  it('is the same however often it is asked for', () => {
    for (const index of [0, 7, 25, 41, 59])
      expect(tryOf(base, protocol, SPACE, index)).toEqual(tryOf(base, protocol, SPACE, index));
  });

  it('begins with the seeds alone and adds faults one by one', () => {
    expect(sizeOf(SPACE)).toBe(60);
    const added = Array.from({ length: 60 }, (_, index) => tryOf(base, protocol, SPACE, index)?.faults.length);
    expect(added.slice(0, 20)).toEqual(Array(20).fill(0));
    expect(new Set(added.slice(20, 40))).toEqual(new Set([1]));
    expect(new Set(tryOf(base, protocol, SPACE, 3)?.seed.toString())).toEqual(new Set(['4']));
  });

  it.each(protocols.map((one) => [one.id, one] as const))(
    'holds scenarios of %s that can be written down',
    (_, one) => {
      const [run] = one.gallery;
      const { scenario } = scenarioOf(run?.text ?? one.id);
      const kinds = ADDABLE.filter((kind) => kind !== 'corrupt');
      const tries = Array.from({ length: 60 }, (__, index) =>
        tryOf(scenario, one, { seeds: [1, 20], kinds, faults: 2, delays: true }, index),
      );
      const some = tries.filter((scenarioTried) => scenarioTried !== undefined);
      expect(some.length).toBeGreaterThan(10);
      for (const tried of some) expect(scenarioOf(printText(tried, one)).scenario).toEqual(tried);
    },
  );
});

describe('a search', () => {
  it('finds a lost write, and the run shows it', () => {
    const found = searched(BROKEN, 'acknowledged-survives');
    expect(found).toBeDefined();
    const run = whole(found?.scenario ?? scenarioOf(BROKEN).scenario, scenarioOf(BROKEN).protocol);
    expect(run.verdicts.find(({ claim }) => claim === 'acknowledged-survives')?.holds).toBe(false);
  });

  it('finds nothing where the rule is kept', () => {
    expect(searched(BROKEN.replace('break commit-without-majority', ''), 'acknowledged-survives')).toBeUndefined();
  });

  it('finds in some shard what it finds alone, and shards share nothing', () => {
    const { scenario: base, protocol } = scenarioOf(BROKEN);
    const space: SeedSpace = { seeds: [1, 31], kinds: [], faults: 0, delays: false };
    const seedsIn = (shard) => {
      const search = {
        base: { ...base, duration: 700_000, network: { ...base.network, delay: [80_000, 80_000] } },
        protocol,
        targets: [targetNamed('split-vote')],
        space,
        shard,
      };
      const tries = triesOf(search);
      return Array.from({ length: countOf(search) }, (_, position) => tries(position)?.scenario.seed ?? []).flat();
    };
    const shards = [0, 1, 2].map((index) => ({ index, count: 3 }));
    const alone = seedsIn({ index: 0, count: 1 });
    expect(alone).not.toEqual([]);
    expect(shards.flatMap(seedsIn).sort((a, b) => a - b)).toEqual(alone);
    expect(shards.map((shard) => countOf({ space, shard }))).toEqual([11, 10, 10]);
  });
});

describe('shrinking', () => {
  const found = searched(BROKEN, 'acknowledged-survives');
  const { protocol } = scenarioOf(BROKEN);

  it('makes it smaller step by step, and the failure stays', () => {
    if (found === undefined) throw new Error('nothing found');
    let last = found.scenario;
    let smallest = found;
    for (const attempt of shrink(found, protocol, targetNamed('acknowledged-survives'))) {
      expect(compareSize(attempt.smallest.scenario, last, protocol)).toBeLessThanOrEqual(0);
      last = attempt.smallest.scenario;
      smallest = attempt.smallest;
    }
    expect(compareSize(smallest.scenario, found.scenario, protocol)).toBeLessThan(0);
    expect(hitIn(smallest.scenario, protocol, targetNamed('acknowledged-survives'))).toBeDefined();
    // One partition and one write are all it takes.
    expect(measure(smallest.scenario, protocol).slice(0, 3)).toEqual([1, 6, 1]);
    expect(smallest.scenario.flaws).toEqual(['commit-without-majority']);
  });
});

describe('a story', () => {
  it('is a chain of direct causes that ends in the failure, with the faults on the way', () => {
    const { scenario, protocol } = scenarioOf(
      BROKEN.replace('duration=4s', 'duration=6s').replace('break', '@1.5s..3s partition S4/S1,S2,S3,S5\nbreak'),
    );
    const hit = hitIn(scenario, protocol, targetNamed('acknowledged-survives'));
    if (hit === undefined) throw new Error('the claim holds');
    const { trace } = hit.simulation;
    const story = storyOf(trace, scenario.faults, hit.events);
    expect(story.at(-1)).toBe(Math.max(...hit.events));
    expect(story.length).toBeGreaterThan(3);
    const isBeside = (id: number) =>
      trace.kind(id) === 'fault' || (trace.kind(id) === 'step' && trace.word(id) === 'role');
    for (const event of story.filter((id) => !isBeside(id))) {
      const leads = story.some((later) => trace.cause(later) === event) || hit.events.includes(event);
      expect(leads, `event ${event} leads somewhere`).toBe(true);
    }
    expect(story.filter((id) => trace.kind(id) === 'fault').map((id) => trace.subject(id))).toContain(0);
  });

  it('names a message that was dropped', () => {
    const { scenario, protocol } = scenarioOf('raft duration=1s\n@0s drop S1-S2.1\n@0s drop S2-S1.1');
    const { trace } = runToEnd(scenario, protocol);
    expect(storyOf(trace, scenario.faults, [trace.length - 1]).filter((id) => trace.kind(id) === 'fault')).not.toEqual(
      [],
    );
  });
});
