/** What each run of the gallery says must be seen in its trace. */
import { describe, expect, it } from 'vitest';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { allEvents, brokenClaims, steps } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('byzantine-generals');

function decisions(simulation: Simulation): string[] {
  return steps(simulation, 'decide').map(({ process, detail }) => `${process} ${detail.value}`);
}

/** What `from` really told others, as `S2 attack`. */
function told(simulation: Simulation, from: string): string[] {
  return allEvents(simulation).flatMap((event) =>
    event.kind === 'send' && event.process === from
      ? [`${event.to} ${(event.payload as { value: string }).value}`]
      : [],
  );
}

describe('oral messages', () => {
  it('four generals obey a loyal commander though a lieutenant lies', () => {
    const simulation = run('four-with-a-false-lieutenant');
    expect(told(simulation, 'S4')).toEqual(['S2 retreat', 'S3 retreat']);
    expect(decisions(simulation)).toEqual(['S1 attack', 'S2 attack', 'S3 attack', 'S4 attack']);
  });

  it('four generals agree though the commander says different things', () => {
    const simulation = run('four-with-a-false-commander');
    expect(told(simulation, 'S1')).toEqual(['S2 attack', 'S3 retreat', 'S4 attack']);
    expect(
      new Set(
        decisions(simulation)
          .slice(1)
          .map((word) => word.slice(3)),
      ).size,
    ).toBe(1);
    expect(simulation.matches.map(({ situation }) => situation)).toContain('two-tongues');
  });

  it('whatever a random commander says, three loyal lieutenants agree', () => {
    for (let seed = 1; seed <= 60; seed += 1) {
      const simulation = edited('four-with-a-false-commander', ['lie-to-some', 'random'], ['seed=1', `seed=${seed}`]);
      expect(
        new Set(
          decisions(simulation)
            .slice(1)
            .map((word) => word.slice(3)),
        ).size,
      ).toBe(1);
      expect(brokenClaims(simulation)).toEqual([]);
    }
  });

  it('three generals run the same algorithm and do not agree, and the claims say why that was not promised', () => {
    const three = run('three-do-not-decide');
    expect(decisions(three).slice(0, 2)).toEqual(['S1 attack', 'S2 retreat']);
    for (const { holds, events, message } of three.verdicts) {
      expect(holds).toBeNull();
      expect(events).toHaveLength(2);
      expect(message).toContain('3 generals are too few for 1 traitor, it takes 4');
    }
    const signed = edited('three-do-not-decide', ['@0s', 'set signed=true\n@0s']);
    expect(decisions(signed).slice(0, 2)).toEqual(['S1 attack', 'S2 attack']);
  });

  it('seven generals with two traitors take 6 + 30 + 120 messages and agree', () => {
    const simulation = run('seven-and-two-traitors');
    const lengths = steps(simulation, 'relay').map(({ detail }) => (detail.path as string[]).length);
    expect([1, 2, 3].map((length) => lengths.filter((one) => one === length).length)).toEqual([6, 30, 120]);
    const loyal = decisions(simulation).filter((word) => !word.startsWith('S1') && !word.startsWith('S4'));
    expect(loyal).toHaveLength(5);
    expect(new Set(loyal.map((word) => word.slice(3))).size).toBe(1);
  });

  it('a word that comes late was never said, and one such general is borne', () => {
    const simulation = run('late-is-false');
    expect(steps(simulation, 'late').map(({ process, detail }) => `${process} ${detail.from}`)).toEqual(['S3 S2']);
    expect(new Set(decisions(simulation).map((word) => word.slice(3)))).toEqual(new Set(['attack']));
    expect(steps(edited('late-is-false', ['@0s', 'set round=120ms\n@0s']), 'late')).toEqual([]);
  });

  it('promises nothing where more generals lie than it is prepared for', () => {
    const both = edited('four-with-a-false-lieutenant', ['@0s', '@0s corrupt S3 behaviour=lie-to-all\n@0s']);
    expect(decisions(both)).toContain('S2 retreat');
    expect(brokenClaims(both)).toEqual([]);
  });
});

describe('signed messages', () => {
  it('a turned order is refused', () => {
    const simulation = run('three-with-signatures');
    expect(steps(simulation, 'refuse')).toMatchObject([{ process: 'S2', detail: { from: 'S3', value: 'retreat' } }]);
    expect(decisions(simulation).slice(0, 2)).toEqual(['S1 attack', 'S2 attack']);
  });

  it('two orders under one name give the commander away', () => {
    const simulation = run('two-signed-orders');
    expect(told(simulation, 'S1')).toEqual(['S2 attack', 'S3 retreat']);
    expect(steps(simulation, 'refuse')).toEqual([]);
    expect(decisions(simulation).slice(1)).toEqual(['S2 retreat', 'S3 retreat']);
  });
});

describe('rules left out', () => {
  it.each([
    ['three-of-three', ['agreement', 'validity'], ['S1 attack', 'S2 retreat']],
    ['trust-the-commander', ['agreement'], ['S2 attack', 'S3 retreat', 'S4 attack']],
    ['accept-unsigned', ['agreement', 'validity'], ['S1 attack', 'S2 retreat']],
  ] as const)('%s breaks %s', (path, claims, decided) => {
    const simulation = run(path);
    expect(brokenClaims(simulation)).toEqual(claims);
    expect(decisions(simulation)).toEqual(expect.arrayContaining([...decided]));
    expect(brokenClaims(edited(path, [`\nbreak ${path}`, '']))).toEqual([]);
  });

  it('a fourth general makes the lie of three-of-three harmless', () => {
    const simulation = edited('three-of-three', ['processes=3', 'processes=4']);
    expect(decisions(simulation).slice(0, 2)).toEqual(['S1 attack', 'S2 attack']);
  });
});
