/** Random faults. To hunt: `LIGHTCONE_RUNS=3000 npx vitest run tests/protocols/gfs/storms`. */
import { expect, it } from 'vitest';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, steps } from '../../support/run-queries.ts';
import { dice, seeds } from '../../support/storm.ts';
import { replicasOf } from './chunks.ts';

/** Faults end by 3 s. The rest of the run is calm. */
function storm(seed: number): string {
  const { within, oneOf, processes, some, pair } = dice(seed, 2, 4);
  const fault = (from = within(1, 2200), span = `@${from}ms..${from + within(1, oneOf(50, 800))}ms`) => {
    const server = oneOf(...processes);
    return oneOf(
      `${span} ${oneOf('crash', 'pause', 'isolate')} ${oneOf(server, server, 'M1', 'C1')}`,
      `${span} ${oneOf('crash', 'snooze')} ${oneOf(server, 'M1')}`,
      `${span} cut ${oneOf(pair().join('->'), `M1->${server}`, `${server}->M1`)}`,
      `@${from}ms trigger M1 timer=${oneOf('lease', 'recovery', 'resend', 'check')}`,
      `@${from}ms ${oneOf(`wipe ${server}`, `skew ${server} by=-1s`, 'skew M1 by=1s')}`,
    );
  };
  return [
    `gfs processes=${processes.length + 1} clients=3 seed=${seed} duration=6s`,
    'network delay=2..10ms',
    `set lease=${oneOf(150, 400, 1000)}ms heartbeat=${oneOf(50, 100)}ms`,
    `@0s..3s degrade *-* loss=${oneOf(0, 3, 15)}% duplicate=${oneOf(0, 20)}% delay=1..${oneOf(10, 40, 200)}ms`,
    '@10ms..3s every=230ms C1 record-append text=a',
    '@20ms..3s every=310ms C2 record-append text=b',
    '@30ms..3s every=400ms C3 read-chunk nearest=S2',
    '@4.5s C3 record-append text=last',
    ...some(2, 10, () => fault()),
  ].join('\n');
}

it('keeps every returned offset on all current replicas, and works again after the storm', { timeout: 0 }, () => {
  for (const seed of seeds(40)) {
    const text = storm(seed);
    const run = runText(text);
    expect(brokenClaims(run), text).toEqual([]);
    // A restarted master adopts a version that it had sent out, although it never granted a lease for it.
    const latest = Math.max(
      0,
      ...['grant', 'adopt'].flatMap((name) => steps(run, name).map(({ detail }) => detail.version)),
    );
    const current = replicasOf(run).filter(({ version }) => version >= latest);
    if (current.length === 0) expect(text).toContain('wipe');
    const appended = steps(run, 'appended').map(({ detail }) => detail);
    for (const { chunk } of current) {
      const stored = appended.map(({ offset }) => chunk.get(Number(offset)));
      expect(stored, text).toEqual(appended.map(({ record }) => record));
      expect(
        stored.map((record) => record?.text),
        text,
      ).toContain('last');
    }
  }
});
