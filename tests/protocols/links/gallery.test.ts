/** What each run of the gallery says must be seen in its trace. */
import { describe, expect, it } from 'vitest';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('links');

const accepted = (simulation: Simulation) => steps(simulation, 'accept').map(({ detail }) => Number(detail.number));
const upTo = (last: number) => Array.from({ length: last }, (_, index) => index + 1);

describe('kinds of links', () => {
  it('datagrams leave holes and make doubles', () => {
    const numbers = accepted(run('fair-loss'));
    expect(new Set(numbers).size).toBeLessThan(numbers.length);
    expect(new Set(numbers).size).toBeLessThan(Math.max(...numbers));
  });

  it('reliable links have neither, by sending again, holding and discarding', () => {
    const simulation = run('reliable');
    const numbers = accepted(simulation);
    expect(numbers).toEqual(upTo(numbers.length));
    expect(numbers.length).toBeGreaterThan(80);
    for (const name of ['hold', 'discard', 'deliver']) expect(steps(simulation, name)).not.toEqual([]);
    expect(simulation.verdicts.map(({ holds }) => holds)).toEqual([true, true, true, true]);
  });

  it('reliable links carry a forger’s words in another’s name', () => {
    const simulation = run('forger-believed');
    expect(accepted(simulation).some((number) => number > 900_000)).toBe(true);
    expect(simulation.matches.map(({ situation }) => situation)).toContain('deceived');
  });

  it('authenticated links refuse them, and them alone', () => {
    const simulation = run('forger-refused');
    expect(accepted(simulation).every((number) => number < 900_000)).toBe(true);
    const refusals = simulation.matches.filter(({ situation }) => situation === 'refused');
    expect(refusals.length).toBeGreaterThan(4);
    const ignored = steps(simulation, 'ignore').filter(({ at }) => at < 300_000 || at > 520_000);
    expect(ignored.length).toBeGreaterThan(15);
  });

  it('a receiver that was down gets every item once', () => {
    const simulation = run('crash-and-incarnation');
    const numbers = accepted(simulation);
    expect(numbers).toEqual(upTo(numbers.length));
    expect(steps(simulation, 'accept').some(({ at }) => at > 800_000)).toBe(true);
  });
});

describe('rules left out', () => {
  it.each([
    ['no-de-duplication', ['at-most-once', 'fifo']],
    ['no-retransmission', ['delivered']],
    ['accept-unsigned', ['no-forged-delivery']],
  ] as const)('%s breaks %s', (path, claims) => {
    expect(brokenClaims(run(path))).toEqual(claims);
    expect(brokenClaims(edited(path, [`\nbreak ${path}`, '']))).toEqual([]);
  });

  it('without retransmission everything after the first hole is held', () => {
    const simulation = run('no-retransmission');
    expect(steps(simulation, 'accept').every(({ at }) => at < 1_000_000)).toBe(true);
    expect(steps(simulation, 'hold').length).toBeGreaterThan(10);
  });
});
