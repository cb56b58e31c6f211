import { describe, expect, it } from 'vitest';
import { Search } from '../../../src/analysis/verify/search.ts';
import { galleryTries } from '../../../src/app/tools/guide/tries.ts';
import { runToEnd, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { draw } from '../../../src/core/sim/randomness.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { scenarioOf } from '../../laws/run.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, events, steps } from '../../support/run-queries.ts';

const ALGORITHMS = ['central', 'token-ring', 'lamport', 'ricart-agrawala'];
const { run } = galleryOf('mutex');
const entered = (simulation: Simulation) => steps(simulation, 'enter').map(({ process }) => process);
const verdicts = (simulation: Simulation) => simulation.verdicts.map(({ holds }) => holds);

describe('an entry costs the published number of messages', () => {
  it.each([2, 3, 7])('with %i processes', (n) => {
    const costs = ['central', 'lamport', 'ricart-agrawala'].map((algorithm) => {
      const busy = runText(`mutex processes=${n}\nset algorithm=${algorithm} entries=2\nset S${n} entries=0`);
      expect(entered(busy)).toHaveLength(2 * (n - 1));
      return events(busy, 'send').length / entered(busy).length;
    });
    expect(costs).toEqual([3, 3 * (n - 1), 2 * (n - 1)]);
  });

  it('in a token ring one if all want in, and any number if none does', () => {
    const busy = runText('mutex duration=1s\nset algorithm=token-ring entries=100');
    expect(events(busy, 'send')).toHaveLength(steps(busy, 'exit').length);
    const idle = runText('mutex duration=1s\nnetwork delay=10ms\nset algorithm=token-ring entries=0');
    expect(events(idle, 'receive')).toHaveLength(100);
  });
});

describe('the gallery', () => {
  /** Who enters in the run, and then in each of its tries. `!`: a claim breaks. */
  it.each([
    ['ricart-agrawala', 'S1 S2', 'S2 S1', 'S1 S2!', ''],
    ['lamport', 'S1 S2', 'S1 S2!', ''],
    ['central', 'S1 S2', 'S2 S1', ''],
    ['token-ring', 'S1 S2', 'S1', 'S1 S2'],
    ['one-crash', '', '', 'S1', 'S3 S1'],
    ['central-survives', 'S3 S1', 'S3'],
    ['no-tie-break', 'S1 S2!', 'S1 S2'],
    ['no-fifo', 'S2 S1!', 'S1 S2', 'S1 S2'],
    ['forget-queue', 'S1 S2!', 'S1 S2'],
    ['second-token', 'S2 S1!', 'S2 S1'],
  ])('%s and its tries do what they say', (path, ...expected) => {
    const { protocol } = run(path);
    const tries = protocol.gallery.filter((one) => one.path === path).flatMap((one) => galleryTries(one, catalog));
    const runs = [run(path), ...tries.map(({ after }) => runToEnd(after, protocol))];
    expect(runs.map((one) => entered(one).join(' ') + (brokenClaims(one).length > 0 ? '!' : ''))).toEqual(expected);
  });

  it('gives the counts that it states', () => {
    const counts = ['central', 'lamport', 'ricart-agrawala'].map((path) => events(run(path), 'send').length);
    expect(counts).toEqual([6, 12, 8]);
  });
});

describe('copies of the token', () => {
  it.each([10, 100])('are ignored and do not multiply with duplicate=%i%%', (percent) => {
    const copied = runText(`mutex duration=1s\nnetwork duplicate=${percent}%\nset algorithm=token-ring entries=2`);
    expect(steps(copied, 'ignore').length).toBeGreaterThan(0);
    expect(events(copied, 'send').length).toBeLessThan(200);
    expect([entered(copied).length, ...verdicts(copied)]).toEqual([6, true, true]);
  });
});

describe('the claims', () => {
  it('promise nothing if a very late copy of the token lets two in', () => {
    const late = runText(
      [
        'mutex processes=2 seed=5 duration=1s',
        'network delay=10ms',
        'set algorithm=token-ring entries=0 hold=1s',
        '@0s..1ms degrade S2->S1 duplicate=100% delay=1..900ms',
        '@400ms trigger S2 timer=ask',
        '@450ms trigger S1 timer=ask',
      ].join('\n'),
    );
    expect(late.verdicts[0]).toMatchObject({ holds: null, message: expect.stringContaining('duplicated') });
  });

  it('do not blame an algorithm for a crash', () => {
    expect(run('one-crash').verdicts[1]).toMatchObject({
      holds: null,
      message: expect.stringContaining('S2 has crashed'),
    });
  });
});

describe.each(ALGORITHMS)('%s', (algorithm) => {
  it('lets one in at a time in every order, with a crash and a restart', () => {
    const { scenario, protocol } = scenarioOf(`mutex processes=2\nset algorithm=${algorithm}`);
    const limits = { timeouts: 2, crashes: 1, duplicates: 0, losses: 0, depth: 100, states: 100_000 };
    const search = new Search(scenario, protocol, undefined, limits);
    expect(search.advance(Number.POSITIVE_INFINITY)).toBeUndefined();
    expect(search.progress.status).toBe('complete');
  });

  /** A few runs here; to hunt: `LIGHTCONE_RUNS=1000`. */
  it('keeps its claims in storms, and serves all where messages are only late', { timeout: 0 }, () => {
    for (let seed = 1; seed <= runCount(6); seed += 1) {
      let draws = 0;
      const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
      const n = 2 + below(4);
      const some = (count: number, what: () => string) =>
        Array.from({ length: count }, () => {
          const from = below(400);
          return `@${from}ms..${from + 1 + below(60)}ms ${what()} S${1 + below(n)}`;
        });
      const head = [`mutex processes=${n} seed=${seed} duration=3s`, `set algorithm=${algorithm} entries=3 hold=20ms`];
      const late = [...head, 'network delay=1..40ms', ...some(3, () => 'pause')].join('\n');
      const calm = runText(late);
      expect([entered(calm).length, ...verdicts(calm)], late).toEqual([3 * n, true, true]);
      const network = `network delay=1..40ms loss=${below(2)}% duplicate=20% fifo=${below(2) === 0}`;
      const rough = [...head, network, ...some(below(4), () => (below(4) === 0 ? 'isolate' : 'crash'))].join('\n');
      expect(brokenClaims(runText(rough)), rough).toEqual([]);
    }
  });
});
