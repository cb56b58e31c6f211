/** The claims in random storms, and the numbers of the paper. To hunt: `LIGHTCONE_RUNS=3000`. */

import { describe, expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { ownerOf } from '../../../src/protocols/chord/algorithm/identifiers.ts';
import { node } from '../../../src/protocols/chord/algorithm/node.ts';
import { membersAmong, ringDefect } from '../../../src/protocols/chord/claims/ring.ts';
import { stateIn } from '../../../src/protocols/toolkit.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, matches, stepsBy } from '../../support/run-queries.ts';

const RUNS = runCount(12);
const { run, edited } = galleryOf('chord');
const verdictsOf = ({ verdicts }) => Object.fromEntries(verdicts.map(({ claim, holds }) => [claim, holds]));
const membersAtEnd = (simulation) => membersAmong(worldAt(simulation, simulation.reached).processes);

/** Joins, crashes and restarts until 400 ms, then calm. A `wild` one also has live nodes taken for dead. */
function storm(seed: number, isWild: boolean) {
  const pick = (name: string, low: number, high: number) => drawWithin(seed, name, [low, high]);
  const [r, spares] = [pick('r', 1, 3), pick('spares', 0, 3)];
  const places = new Set<number>();
  for (let draw = 0; places.size < 2 * r + spares; draw += 1) places.add(pick(`place/${draw}`, 0, 63));
  const nodes = [...places].map((place) => `N${place}`);
  const oneOf = (name: string) => nodes[pick(name, 0, nodes.length - 1)];
  const crashes = Array.from({ length: isWild ? pick('crashes', 0, 4) : r - 1 }, (_, index) => {
    const at = pick(`at/${index}`, 1, 300);
    const until = pick(`back/${index}`, 0, 1) === 0 ? '' : `..${at + pick(`for/${index}`, 1, 100)}ms`;
    return `@${at}ms${until} crash ${oneOf(`who/${index}`)}`;
  });
  return [
    `chord processes=${nodes} seed=${seed} duration=1.3s`,
    'network delay=1..9ms duplicate=5%',
    `set successors=${r} spares=${spares} fingers=${pick('fingers', 0, 1) === 1}`,
    `set stabilizeEvery=${pick('every', 40, 70)}ms replyTimeout=20ms requestTimeout=80ms`,
    ...nodes.slice(2 * r).map((id) => `@${pick(`join/${id}`, 1, 300)}ms trigger ${id} timer=join`),
    ...crashes,
    isWild ? `@0s..400ms degrade *-* loss=${pick('loss', 0, 15)}% delay=1..${pick('delay', 9, 14)}ms` : '',
    `@0s..400ms every=100ms C1 lookup key=${pick('key', 0, 63)} node=${oneOf('first')}`,
    `@1s C1 lookup key=${pick('last', 0, 63)} node=${oneOf('second')}`,
  ].join('\n');
}

it('with fewer than r crashes, keeps one ring, heals it and then finds the owner', { timeout: 0 }, () => {
  for (let seed = 1; seed <= RUNS; seed += 1) {
    const text = storm(seed, false);
    const simulation = runText(text);
    expect(verdictsOf(simulation), text).toEqual({ 'right-owner': true, 'one-ring': true, 'ring-heals': true });
    const { args, result } = simulation.trace.operations.at(-1);
    expect(result, text).toBe(ownerOf(args.key, [...membersAtEnd(simulation).keys()]));
  }
});

it('breaks no claim where the premises may fail', { timeout: 0 }, () => {
  for (let seed = 1; seed <= RUNS; seed += 1)
    expect(brokenClaims(runText(storm(seed, true))), storm(seed, true)).toEqual([]);
});

describe('the ring of the paper', () => {
  it('gives N8 the fingers 14, 14, 14, 21, 32 and 42', () => {
    const { successors, fingers } = stateIn(node, worldAt(run('lookup'), 0), 'N8');
    expect([successors[0], ...fingers].join()).toBe('N14,N14,N14,N21,N32,N42');
  });

  it.each([
    ['lookup', 'N8,N42,N51'],
    ['without-fingers', 'N8,N14,N21,N32,N38,N42,N48,N51'],
  ])('in %s, key 54 goes %s to N56', (path, nodes) => {
    expect(stepsBy(run(path), 'found').map(({ detail }) => [detail.path.join(), detail.owner])).toEqual([
      [nodes, 'N56'],
    ]);
  });

  it('passes over a dead finger', () => {
    const [found] = stepsBy(edited('lookup', ['@20ms', '@10ms crash N42\n@20ms']), 'found');
    expect(found.detail).toMatchObject({ path: ['N8', 'N32', 'N48', 'N51'], owner: 'N56' });
  });

  it('repairs every finger after a join and a crash', () => {
    const members = membersAtEnd(
      runText(`chord processes=N1,N8,N14,N21,N32,N38,N42,N48,N51,N56,N26 duration=2s
set spares=1 stabilizeEvery=100ms replyTimeout=30ms
@10ms trigger N26 timer=join
@50ms crash N42`),
    );
    expect(members.size).toBe(10);
    for (const [id, { fingers }] of members)
      expect(fingers, id).toEqual(
        [2, 4, 8, 16, 32].map((by) => ownerOf((Number(id.slice(1)) + by) % 64, [...members.keys()])),
      );
  });
});

it('finds every key among 16 evenly spaced nodes in at most log n hops, and about half of that on average', () => {
  const nodes = Array.from({ length: 16 }, (_, index) => `N${4 * index}`);
  const lookups = Array.from({ length: 64 }, (_, key) => `@0s C1 lookup key=${key} node=N0`);
  const found = stepsBy(
    runText([`chord processes=${nodes} duration=500ms`, 'network delay=1ms', ...lookups].join('\n')),
    'found',
  );
  expect(found.map(({ detail }) => detail.owner)).toEqual(lookups.map((_, key) => nodes[Math.ceil(key / 4) % 16]));
  const hops = found.map(({ detail }) => detail.hops);
  expect([Math.max(...hops), hops.reduce((sum, one) => sum + one) / 64]).toEqual([4, 2]);
});

describe('the premises', () => {
  it('a lookup during a join may name the old owner', () => {
    const simulation = edited('join', ['@50ms', '@400ms C1 lookup key=24 node=N8\n@50ms']);
    expect(simulation.trace.operations[0].result).toBe('N32');
    expect([matches(simulation, 'wrong-owner').length, brokenClaims(simulation)]).toEqual([1, []]);
  });

  it('a node whose successor crashes just after its join stays in the ring', () => {
    const simulation = edited('join', ['@50ms', '@200ms crash N32\n@50ms']);
    expect(membersAtEnd(simulation).get('N26').successors[0]).toBe('N42');
    expect(verdictsOf(simulation)).toMatchObject({ 'one-ring': true, 'ring-heals': true });
  });

  it('r crashes in a row break the ring, and no promise', () => {
    const { verdicts } = edited('crash', ['@100ms', '@150ms crash N42\n@100ms']);
    expect(verdicts[1]).toMatchObject({ holds: null, message: expect.stringContaining('all successors of N21') });
  });

  it('a partition leaves two rings, and no promise is broken', () => {
    expect(ringDefect(membersAtEnd(run('two-rings')))).toBe('N8 and N21 are on two separate rings');
    expect(verdictsOf(run('two-rings'))).toMatchObject({ 'one-ring': null, 'ring-heals': null });
  });

  it('without a list the ring does not heal', () => {
    expect(brokenClaims(edited('no-successor-list', ['1.6s', '30s']))).toEqual(['one-ring', 'ring-heals']);
  });
});
