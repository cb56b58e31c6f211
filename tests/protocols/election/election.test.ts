import { describe, expect, it } from 'vitest';
import { galleryTries } from '../../../src/app/tools/guide/tries.ts';
import { runToEnd, type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { draw } from '../../../src/core/sim/randomness.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { node } from '../../../src/protocols/election/algorithm/node.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, events, matches } from '../../support/run-queries.ts';

const { run } = galleryOf('election');
const ROUTINE = ['Ack', 'Ping', 'Pong'];
const cost = (simulation: Simulation) =>
  events(simulation, 'send').filter(({ type }) => !ROUTINE.includes(type)).length;
const verdicts = (simulation: Simulation) => simulation.verdicts.map(({ holds }) => holds);

function leadersAtEnd(simulation: Simulation): string {
  const world = worldAt(simulation, simulation.scenario.duration);
  const living = statesIn(node, world).filter((_, lane) => world.processes[lane].status !== 'crashed');
  return [...new Set(living.map(({ leader }) => leader))].join(' ');
}

describe.each([2, 3, 5, 8])('with %i processes', (n) => {
  const started = (algorithm: string, initiator: number, more = '') =>
    runText(
      `election processes=${n} duration=1s\nnetwork delay=10ms\nset algorithm=${algorithm} check=2s\n@5ms trigger S${initiator} timer=elect\n${more}`,
    );

  it('one initiator costs the ring 2n to 3n−1 messages', () => {
    const initiators = Array.from({ length: n }, (_, index) => index + 1);
    expect(initiators.map((one) => cost(started('ring', one)))).toEqual(initiators.map((one) => 3 * n - one));
  });

  it('Bully replaces a crashed leader with n−1 messages at best, and n²−n−1 if the lowest starts', () => {
    const costs = [n - 1, 1].map((one) => cost(started('bully', one, `@1ms crash S${n}`)));
    expect(costs).toEqual([n - 1, n * n - n - 1]);
  });
});

it('Bully does not need exponentially many messages when delays vary', () => {
  const crowd = runText('election processes=16 duration=300ms\nset check=2s\n@5ms trigger S1 timer=elect');
  expect(leadersAtEnd(crowd)).toBe('S16');
  expect(cost(crowd)).toBeLessThan(4 * 16 * 16);
});

/** The run, and then each of its tries: the leaders at the end, the messages, and `!` if two ever lead at once. */
it.each([
  ['bully', 'S3 11', 'S3 3', 'S2 16'],
  ['ring', 'S3 10', 'S3 8'],
  ['ring-worst-case', 'S5 14', 'S5 10'],
  ['bully-worst-case', 'S5 24', 'S5 4'],
  ['highest-returns', 'S4 6!', 'S4 16'],
  ['partition', 'S2 S4 7!', 'S2 S4 9!'],
  ['wait-too-short', 'S2 S3 4!', 'S3 3'],
])('%s and its tries do what they say', (path, ...expected) => {
  const { protocol } = run(path);
  const tries = protocol.gallery.filter((one) => one.path === path).flatMap((one) => galleryTries(one, catalog));
  const runs = [run(path), ...tries.map(({ after }) => runToEnd(after, protocol))];
  const mark = (one: Simulation) => (matches(one, 'two-leaders').length > 0 ? '!' : '');
  expect(runs.map((one) => `${leadersAtEnd(one)} ${cost(one)}${mark(one)}`)).toEqual(expected);
  for (const one of runs) {
    const counted = statesIn(node, worldAt(one, one.scenario.duration)).reduce((sum, { sent }) => sum + sent, 0);
    expect(counted).toBe(cost(one));
  }
});

it('promises nothing about two leaders after a partition, a restart or a slow message', () => {
  const slow = runText('election processes=2 duration=1s\n@0s trigger S1 timer=elect\n@0s delay S1-S2.1 by=100ms');
  for (const one of [run('partition'), run('highest-returns'), slow])
    expect(one.verdicts[0]).toMatchObject({ holds: null, message: expect.stringContaining('Nothing is promised') });
});

it('sets no deadline after a restart on reliable links, whose backoff delays the answers', () => {
  const highestLeads = (duration: string) =>
    runText(`election processes=5 seed=3496 duration=${duration}
network delay=10ms transport=reliable
set check=10ms
@14ms..351ms crash S4`).verdicts[1];
  expect(highestLeads('652ms')).toMatchObject({ holds: null, message: expect.stringContaining('reliable link') });
  expect(highestLeads('1s').holds).toBe(true);
});

describe.each(['bully', 'ring'])('%s', (algorithm) => {
  it('has two leaders if the wait is too short', () => {
    const hasty = runText(`election duration=1s\nset algorithm=${algorithm} check=50ms\nbreak wait-too-short`);
    expect(brokenClaims(hasty)).toContain('one-leader');
  });

  it('lets the highest take over although it was down from the start', () => {
    expect(leadersAtEnd(runText(`election duration=2s\nset algorithm=${algorithm}\n@0s..1s crash S4`))).toBe('S4');
  });

  /** A few runs here; to hunt: `LIGHTCONE_RUNS=1000`. */
  it('ends storms of crashes with the highest living process as the leader', { timeout: 0 }, () => {
    for (let seed = 1; seed <= runCount(12); seed += 1) {
      let draws = 0;
      const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
      const [n, restarts] = [2 + below(5), below(2) === 0];
      const faults = Array.from({ length: 1 + below(6) }, () => {
        const [at, who] = [below(150), `S${n - Math.min(below(n), below(n))}`];
        if (below(3) === 0) return `@${at}ms trigger ${who} timer=elect`;
        return `@${at}ms${restarts && below(3) > 0 ? `..${at + 1 + below(80)}ms` : ''} crash ${who}`;
      });
      const text = [
        `election processes=${n} seed=${seed} duration=${algorithm === 'ring' ? 400 + 160 * n : 500}ms`,
        `network delay=1..5ms duplicate=${10 * below(2)}%`,
        `set algorithm=${algorithm} check=${20 + below(60)}ms`,
        ...faults,
      ].join('\n');
      expect(verdicts(runText(text)), text).toEqual([restarts ? expect.toBeOneOf([true, null]) : true, true]);
    }
  });
});
