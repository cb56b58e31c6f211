/** What each run of the gallery says must be seen in its trace. */

import { describe, expect, it } from 'vitest';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { stepsIn } from '../../../src/protocols/udp-game/algorithm/messages.ts';
import { ageLine, picturesOf } from '../../../src/protocols/udp-game/story/pictures.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('udp-game');

const MS = 1000;

function screenOf({ trace }: Simulation, player = 'P1') {
  const shown = picturesOf(trace, player);
  if (shown.length === 0) throw new Error(`${player} has seen nothing`);
  return { shown, late: stepsIn('late', trace, { process: player }).length };
}

/** Mean and greatest age from the first picture to the end, µs. */
function ages(screen: ReturnType<typeof screenOf>, until: number): { readonly mean: number; readonly most: number } {
  const line = ageLine(screen.shown, until);
  const areas = line.map(([at, age], index) => {
    const [before, earlier] = line[index - 1] ?? [at, age];
    return ((at - before) * (age + earlier)) / 2;
  });
  const mean = areas.reduce((sum, area) => sum + area, 0) / (until - (line[0]?.[0] ?? until));
  return { mean, most: Math.max(...line.map(([, age]) => age)) };
}

const agesOf = (simulation: Simulation, player = 'P1') =>
  ages(screenOf(simulation, player), simulation.scenario.duration);
const numbers = (simulation: Simulation) => screenOf(simulation).shown.map(({ number }) => number);
const isAscending = (list: readonly number[]) =>
  list.every((number, index) => index === 0 || number > (list[index - 1] ?? 0));
const hasHoles = (list: readonly number[]) =>
  list.some((number, index) => index > 0 && number > (list[index - 1] ?? 0) + 1);

/** When the picture was less than 100 ms old again after `at`, ms. */
function freshAfter(simulation: Simulation, at: number): number {
  const next = screenOf(simulation).shown.find((one) => one.at > at * MS && one.at - one.taken < 100 * MS);
  return (next?.at ?? Number.POSITIVE_INFINITY) / MS;
}

describe('one line, two transports', () => {
  it('UDP leaves snapshots out and stays fresh', () => {
    const simulation = run('udp');
    expect(isAscending(numbers(simulation))).toBe(true);
    expect(hasHoles(numbers(simulation))).toBe(true);
    expect(agesOf(simulation).most).toBeLessThan(250 * MS);
    expect(brokenClaims(simulation)).toEqual([]);
  });

  it('a stream leaves none out, and its picture is older', () => {
    const [stream, udp] = [run('stream'), run('udp')];
    expect(hasHoles(numbers(stream))).toBe(false);
    expect(isAscending(numbers(stream))).toBe(true);
    expect(agesOf(stream).most).toBeGreaterThan(1.2 * agesOf(udp).most);
    expect(agesOf(stream).mean).toBeGreaterThan(1.2 * agesOf(udp).mean);
    expect(agesOf(edited('stream', ['loss=10%', 'loss=2%'])).mean).toBeLessThan(agesOf(stream).mean);
  });

  it('what is overtaken is thrown away', () => {
    const simulation = run('reordered');
    expect(screenOf(simulation).late).toBeGreaterThan(5);
    expect(isAscending(numbers(simulation))).toBe(true);
    expect(simulation.matches.map(({ situation }) => situation)).toContain('too-late');
    expect(screenOf(edited('reordered', ['network', 'set tick=200ms\nnetwork'])).late).toBe(0);
  });
});

describe('an outage', () => {
  it('is over for UDP with the next snapshot, however long it was', () => {
    expect(freshAfter(run('outage-udp'), 1_600)).toBeLessThan(1_700);
    expect(freshAfter(edited('outage-udp', ['1.6s', '2.6s']), 2_600)).toBeLessThan(2_700);
  });

  it('goes on for a stream that delivers what is old first', () => {
    const simulation = run('outage-stream');
    expect(freshAfter(simulation, 1_600)).toBeGreaterThan(1_750);
    expect(hasHoles(numbers(simulation))).toBe(false);
    expect(freshAfter(edited('outage-stream', ['1.6s', '2s']), 2_000)).toBeGreaterThan(2_200);
  });
});

describe('rules left out', () => {
  it('a picture that shows whatever comes goes back', () => {
    const simulation = run('show-what-arrives');
    expect(brokenClaims(simulation)).toEqual(['never-back']);
    expect(isAscending(numbers(simulation))).toBe(false);
    expect(brokenClaims(edited('show-what-arrives', ['delay=5..140ms', 'delay=5..140ms transport=reliable']))).toEqual(
      [],
    );
  });

  it('a picture that waits for what was lost stands still', () => {
    const simulation = run('wait-for-each');
    expect(brokenClaims(simulation)).toEqual(['goes-on']);
    expect(hasHoles(numbers(simulation))).toBe(false);
    expect(agesOf(simulation).most).toBeGreaterThan(2_000 * MS);
    expect(brokenClaims(edited('wait-for-each', ['loss=5%', 'loss=5% transport=reliable']))).toEqual([]);
    expect(brokenClaims(edited('wait-for-each', ['\nbreak wait-for-each', '']))).toEqual([]);
  });
});

describe('the age of a picture', () => {
  it('grows with time and falls with each snapshot', () => {
    const pictures = [
      { id: 1, at: 100 * MS, number: 1, taken: 80 * MS },
      { id: 2, at: 160 * MS, number: 2, taken: 130 * MS },
    ];
    expect(ageLine(pictures, 200 * MS)).toEqual([
      [100 * MS, 20 * MS],
      [160 * MS, 80 * MS],
      [160 * MS, 30 * MS],
      [200 * MS, 70 * MS],
    ]);
  });
});
