/** Exercises with their own names and numbers. The expected results are worked out from the algorithms' rules. */
import { describe, expect, it } from 'vitest';
import { byRank, compareNames } from '../../src/core/base/rank.ts';
import { type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { compareBallots } from '../../src/protocols/consensus/algorithm/ballot.ts';
import { isNewer } from '../../src/protocols/quorum/algorithm/entry.ts';
import { runText } from '../support/gallery-run.ts';
import { brokenClaims, events, sends, steps } from '../support/run-queries.ts';

const run = (head: string, ...lines: string[]) =>
  runText([`${head} duration=2s`, 'network delay=10ms', ...lines].join('\n'));
const verdicts = (simulation: Simulation) => simulation.verdicts.map(({ holds }) => holds);
const trigger = (timer: string, ids: string) => ids.split(',').map((id) => `@10ms trigger ${id} timer=${timer}`);

function factsAtEnd(simulation: Simulation, process: string, prefix: string): string[] {
  return worldAt(simulation, simulation.reached)
    .processes.filter(({ id }) => id === process)
    .flatMap(({ snapshot }) => simulation.protocol.describe(snapshot).facts)
    .flatMap(({ name, value }) => (name.startsWith(prefix) ? [value] : []));
}

describe('rank', () => {
  it.each([
    ['N80,N9,N0', 'N0,N9,N80'],
    ['Carol,Alice,Bob', 'Carol,Alice,Bob'],
    ['B7,A7,Z2,Boss', 'Z2,B7,A7,Boss'],
  ])('orders %s as %s', (listed, ranked) => {
    expect(byRank(listed.split(',')).join()).toBe(ranked);
  });

  it('puts 10 after 9 in ballots and versions', () => {
    expect(['S10', 'S9', 'S', 'P11', 'S09'].sort(compareNames)).toEqual(['P11', 'S', 'S09', 'S9', 'S10']);
    expect(compareBallots({ round: 1, process: 'P10' }, { round: 1, process: 'P9' })).toBeGreaterThan(0);
    const entry = { key: 'x', value: 'a', version: 1 };
    expect(isNewer({ ...entry, writer: 'C10' }, { ...entry, writer: 'C9' })).toBe(true);
  });
});

describe('an election', () => {
  const head = 'election processes=N3,N32,N5,N80,N6,N12';

  it.each([
    ['ring', '@10ms trigger N3 timer=elect', 'N80'],
    ['bully', '@10ms trigger N3 timer=elect', 'N80'],
    ['ring', '@5ms crash N80', 'N32'],
    ['bully', '@5ms crash N80', 'N32'],
  ])('by %s after "%s" chooses %s', (algorithm, line, winner) => {
    const simulation = run(head, `set algorithm=${algorithm}`, line);
    expect(factsAtEnd(simulation, 'N12', 'leader')).toEqual([winner]);
    expect(verdicts(simulation)).toEqual([true, true]);
  });

  it.each([
    ['S5,S4,S3,S2,S1', 15],
    ['S1,S2,S3,S4,S5', 9],
  ])('that all start on the ring %s sends %i candidates', (ids, count) => {
    const simulation = run(`election processes=${ids}`, 'set algorithm=ring', ...trigger('elect', ids));
    expect(sends(simulation, 'Candidate')).toHaveLength(count);
  });
});

describe('mutual exclusion', () => {
  const entered = (simulation: Simulation) => steps(simulation, 'enter').map(({ process }) => process);

  it.each(['lamport', 'ricart-agrawala'])('by %s gives a tie to the lower number', (algorithm) => {
    expect(entered(run('mutex processes=N80,N32,N9', `set algorithm=${algorithm}`))).toEqual(['N9', 'N32', 'N80']);
  });

  it.each(['lamport', 'ricart-agrawala'])('by %s lets timestamp 34 in before 41', (algorithm) => {
    const clocks = ['initial S1 clock=40', 'initial S2 clock=33'];
    const simulation = run('mutex', `set algorithm=${algorithm} entries=0`, ...clocks, ...trigger('ask', 'S1,S2'));
    expect(sends(simulation, 'Request').map(({ payload }) => payload.timestamp)).toEqual([41, 41, 34, 34]);
    expect(entered(simulation)).toEqual(['S2', 'S1']);
  });

  it('by Lamport counts every send and receive', () => {
    const asks = ['@10ms trigger S1 timer=ask', '@200ms trigger S2 timer=ask'];
    const simulation = run('mutex', 'set algorithm=lamport entries=0', ...asks);
    const stamps = events(simulation, 'send').map(({ payload }) => payload.clock ?? payload.timestamp);
    expect(stamps).toEqual([1, 1, 3, 3, 6, 6, 8, 8, 10, 10, 13, 13]);
  });
});

describe('first clock values', () => {
  it.each([
    ['lamport', 'counter=41', 'counter=34', [42, 43]],
    ['vector', 'vector=2,0,0', 'vector=[1 3 0]', [3, 0, 0, 3, 4, 0]],
  ])('count on in %s', (id, first, second, expected) => {
    const initial = [`initial S1 ${first}`, `initial S2 ${second}`];
    const simulation = run(id, 'set chatter=false', ...initial, ...trigger('toS2', 'S1'));
    expect(steps(simulation, 'stamp').flatMap(({ detail }) => detail.value)).toEqual(expected);
    expect(verdicts(run(id, ...initial))).toEqual([true, true]);
  });

  it.each([
    ['vector=0,1', 'needs 3 numbers'],
    ['vector=0,-1,0', 'whole numbers'],
    ['vector=2,1,0', 'initial S1 vector=2,0,0'],
  ])('cannot be %s', (value, message) => {
    expect(() => run('vector', `initial S2 ${value}`)).toThrow(message);
  });
});

describe('Chord', () => {
  it.each([
    [5, 'N1,N4,N9,N11,N14,N18,N20,N21,N28', 'N28', 12, 'N28,N4,N9,N11', 'N14', 'N1,N1,N1,N4,N14'],
    [5, 'N1,N4,N9,N11,N14,N18,N20,N21,N28', 'N1', 26, 'N1,N18,N20,N21', 'N28', 'N4,N4,N9,N9,N18'],
    [3, 'N0,N1,N3', 'N3', 1, 'N3,N0', 'N1', 'N0,N0,N0'],
    [7, 'N80,N96,N112,N16,N32,N45', 'N80', 42, 'N80,N16,N32', 'N45', 'N96,N96,N96,N96,N96,N112,N16'],
    [16, 'N0,N40000,N65535', 'N65535', 65535, 'N65535,N40000', 'N65535', `N0${',N40000'.repeat(15)}`],
  ])('with %i bits and %s routes from %s to key %i', (bits, ids, node, key, path, owner, fingers) => {
    const lookup = `@20ms C1 lookup key=${key} node=${node}`;
    const simulation = run(`chord processes=${ids}`, `set bits=${bits} stabilizeEvery=100ms`, lookup);
    expect(steps(simulation, 'found').map(({ detail }) => detail)).toMatchObject([{ path: path.split(','), owner }]);
    expect(factsAtEnd(simulation, node, 'finger').join()).toBe(fingers);
    expect(brokenClaims(simulation)).toEqual([]);
  });

  it('says how many bits a node beyond the ring needs', () => {
    expect(() => run('chord processes=N1,N64')).toThrow('bits=7');
  });
});
