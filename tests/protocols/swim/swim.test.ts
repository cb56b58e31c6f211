/** SWIM against the paper's numbers and bounds, in storms, and in the gallery. To hunt: `LIGHTCONE_RUNS=3000`. */

import { describe, expect, it } from 'vitest';
import { advance, begin, passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { scenarioOf } from '../../laws/run.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, events, matches, steps, stepsBy } from '../../support/run-queries.ts';

const PERIOD = 400_000;
const { run, edited } = galleryOf('swim');
const seeds = (count) => Array.from({ length: count }, (_, index) => index + 1);
const holds = (simulation, id) => simulation.verdicts.find(({ claim }) => claim === id).holds;
const who = (simulation, name) => steps(simulation, name).map(({ process }) => process);

function periodOfFirstProbe(n, seed) {
  const { scenario, protocol } = scenarioOf(`swim processes=${n} seed=${seed}\nset targets=random\n@0s crash S1`);
  let [simulation, period] = [begin(scenario, protocol), 0];
  while (!steps(simulation, 'probe').some(({ detail }) => detail.member === 'S1'))
    simulation = advance(simulation, ++period * PERIOD);
  return period;
}

it.each([
  [4, 1.421],
  [8, 1.515],
  [16, 1.551],
])('with random targets, one of %d nodes is first probed after %d periods on average', { timeout: 0 }, (n, mean) => {
  // §3.1: in each period, each of the n − 1 others picks it with a chance of 1 / (n − 1).
  expect(1 / (1 - (1 - 1 / (n - 1)) ** (n - 1))).toBeCloseTo(mean, 3);
  const periods = seeds(runCount(80)).map((seed) => periodOfFirstProbe(n, seed));
  const measured = periods.reduce((sum, one) => sum + one) / periods.length;
  // Three standard errors of a geometric distribution.
  expect(Math.abs(measured - mean)).toBeLessThan(3 * Math.sqrt((mean * (mean - 1)) / periods.length));
});

it.each([4, 16])('costs each of %d nodes two messages in a period', (n) => {
  const simulation = runText(`swim processes=${n} duration=1.199s\nnetwork delay=1ms`);
  expect(events(simulation, 'send')).toHaveLength(2 * n * 3);
});

it('suspects nobody because of one cut link', { timeout: 0 }, () => {
  for (const seed of seeds(runCount(60) / 10)) {
    const simulation = runText(`swim processes=${3 + (seed % 4)} seed=${seed} duration=4s\n@0s cut S1-S2`);
    expect(steps(simulation, 'indirect-ack')).not.toEqual([]);
    expect(steps(simulation, 'suspect')).toEqual([]);
  }
});

/** A bad network until 1.5 s, when S1 crashes for good. It then runs for as long as round-robin may need. */
function storm(seed) {
  const pick = (name, low, high) => drawWithin(seed, name, [low, high]);
  const [n, suspicion] = [pick('n', 2, 6), pick('suspicion', 1, 12)];
  const faults = seeds(4).map((index) => {
    const [from, kind] = [pick(`from/${index}`, 0, 900), ['crash', 'isolate', 'pause'][pick(`kind/${index}`, 0, 2)]];
    return `@${from}ms..${from + pick(`for/${index}`, 1, 500)}ms ${kind} S${pick(`who/${index}`, 1, n)}`;
  });
  const targets = seed % 4 === 0 ? 'random' : 'round-robin';
  const text = [
    `swim processes=${n} seed=${seed} duration=${1700 + 100 * (4 * n + 2 * suspicion)}ms`,
    `set period=100ms pingTimeout=30ms targets=${targets} suspicionPeriods=${suspicion}`,
    `set helpers=${pick('helpers', 1, 3)} retransmits=${pick('retransmits', 1, 8)}`,
    '@0s..1.5s degrade *-* loss=20% duplicate=10% delay=1..40ms',
    ...faults,
    '@1.5s crash S1',
  ].join('\n');
  return { text, isBounded: targets === 'round-robin' };
}

it('is safe in storms, and with round-robin removes the crashed node in time', { timeout: 0 }, () => {
  for (const { text, isBounded } of seeds(runCount(12)).map(storm)) {
    const simulation = runText(text);
    expect(brokenClaims(simulation), text).toEqual([]);
    if (isBounded) expect(holds(simulation, 'crashed-removed'), text).toBe(true);
    for (const id of simulation.scenario.processes) {
      const numbers = stepsBy(simulation, 'refute', id).map(({ detail }) => detail.incarnation);
      expect(numbers, text).toEqual(seeds(numbers.length));
    }
  }
});

it.each(['no-indirect-ping', 'ignore-incarnations'])('the storms are rough enough to expose %s', (flaw) => {
  expect(seeds(30).some((seed) => brokenClaims(runText(`${storm(seed).text}\nbreak ${flaw}`)).length > 0)).toBe(true);
});

describe('the gallery', () => {
  const add = (path, line) => edited(path, ['\nnetwork', `\n${line}\nnetwork`]);

  it('shows the suspect before it knows, while it refutes, and afterwards', () => {
    const simulation = run('refute');
    const note = (ms) => contentOf(simulation, passingWorld(simulation, ms * 1000)).cards[2].note;
    expect([900, 998, 1400].map(note)).toEqual(['alive, but suspected', 'refutes: “I am alive”', '']);
    expect([who(simulation, 'suspect'), who(simulation, 'alive')]).toEqual([
      ['S1', 'S2'],
      ['S2', 'S4', 'S1'],
    ]);
    expect(holds(simulation, 'living-refute')).toBe(true);
  });

  it('does what its tries say', () => {
    expect(who(edited('refute', ['\n@580ms drop S4-S3.2', '']), 'suspect')).toEqual([]);
    const hasty = add('refute', 'set suspicionPeriods=1');
    expect([who(hasty, 'remove')[0], who(hasty, 'refute')]).toEqual(['S2', []]);
    const restarted = edited('crash', ['@400ms crash', '@400ms..1.4s crash']);
    expect([who(restarted, 'refute'), holds(restarted, 'living-refute')]).toEqual([['S3'], true]);
    const removedAt = (simulation) => steps(simulation, 'remove')[0].at;
    expect(removedAt(run('crash')) - removedAt(add('crash', 'set suspicionPeriods=2'))).toBe(3 * PERIOD);
    expect(who(add('bad-link', '@400ms cut S4-S3'), 'suspect')[0]).toBe('S1');
    expect(holds(add('too-late', 'set suspicionPeriods=8'), 'living-refute')).toBe(true);
  });

  it.each(['crash', 'random-targets'])('removes the crashed node in %s, and no other', (path) => {
    expect([holds(run(path), 'crashed-removed'), holds(run(path), 'living-refute')]).toEqual([true, true]);
  });

  it('promises nothing once a running node is removed, and that node falls silent', () => {
    const simulation = run('too-late');
    expect(holds(simulation, 'living-refute')).toBeNull();
    expect(matches(simulation, 'false-removal')).toHaveLength(1);
    const [{ at }] = stepsBy(simulation, 'leave', 'S3');
    expect(events(simulation, 'send').filter((send) => send.process === 'S3' && send.at > at)).toEqual([]);
  });

  it('tells a node that restarts after its removal, however long ago that was', () => {
    const simulation = runText('swim duration=13s\n@0s..12s crash S3');
    expect([who(simulation, 'leave'), matches(simulation, 'false-removal')]).toEqual([['S3'], []]);
  });
});
