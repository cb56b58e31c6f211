/** Random faults with every setting. To hunt: `LIGHTCONE_RUNS=3000 npx vitest run tests/protocols/kafka/storms`. */

import { expect, it } from 'vitest';
import { draw } from '../../../src/protocols/toolkit.ts';
import { runText } from '../../support/gallery-run.ts';
import { runCount } from '../../support/run-count.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';
import { logsOf, replicasOf } from './logs.ts';

const RUNS = runCount(45);

/** Faults end by 3.5 s. The rest of the run is calm. With `wipes`, the lossy brokers lose their whole disks. */
function storm(seed: number, wipes: boolean) {
  let draws = 0;
  const below = (bound: number) => Math.floor(draw(seed, `storm/${draws++}`) * bound);
  const pick = <One>(...list: One[]) => list[below(list.length)] as One;
  const brokers = ['B1', 'B2', 'B3', 'B4'].slice(0, pick(2, 3, 3, 4));
  const [acks, minIsr, unclean] = [pick('all', 'all', '1'), pick(1, 2, 2, 3), pick(false, false, true)];
  const lossy = brokers.filter(() => below(4) === 0);
  const anyone = () => pick(...brokers, ...brokers, 'K1');
  const faults = Array.from({ length: 4 + below(10) }, () => {
    const [from, one] = [below(2700), pick(...brokers)];
    const other = pick('K1', ...brokers.filter((id) => id !== one));
    const fault = pick(
      `crash ${anyone()}`,
      `crash ${one}`,
      `pause ${anyone()}`,
      `isolate ${one}`,
      `cut ${one}-${other}`,
      `cut ${other}->${one}`,
    );
    return `@${from}ms..${from + 1 + below(pick(60, 800))}ms ${fault}`;
  });
  const producer = pick(`acks=${acks}`, `acks=${acks}`, `acks=${acks} enable.idempotence=false`, 'acks=0');
  // By default, every broker that crashes counts as lossy.
  const isTrusting = seed % 3 !== 0;
  const distrusted = brokers.filter(
    (id) => lossy.includes(id) || (!isTrusting && faults.some((one) => one.endsWith(`crash ${id}`))),
  );
  const text = [
    `kafka processes=${brokers.length + 1} clients=3 seed=${seed} duration=5.5s`,
    `set ${producer} min.insync.replicas=${minIsr} unclean.leader.election.enable=${unclean} requestTimeout=100ms`,
    `set replica.lag.time.max.ms=${pick(120, 250, 500)}ms broker.session.timeout.ms=${pick(150, 300)}ms`,
    ...(isTrusting ? ['set flush.messages=1 trustFlushedLogs=true'] : []),
    ...lossy.flatMap((id) =>
      wipes ? [1, 2].map(() => `@${below(3400)}ms wipe ${id}`) : `set ${id} flush.messages=${pick(3, 1000)}`,
    ),
    `@0s..3.5s degrade *-* loss=${pick(0, 5, 15)}% duplicate=${pick(0, 20)}% delay=1..${pick(10, 40, 200)}ms`,
    '@10ms..3s every=130ms C1 write x',
    '@20ms..3s every=210ms C3 write y',
    '@30ms..3s every=170ms C2 read x',
    ...faults,
  ].join('\n');
  const toleratesLosses = distrusted.length < Math.min(minIsr, brokers.length);
  return {
    text,
    isIdempotent: producer === 'acks=all',
    isSafe: producer.includes('acks=all') && !unclean && toleratesLosses,
  };
}

it.each([false, true])(
  'keeps its claims, stores no record twice if idempotent, and ends with equal logs (wipes: %s)',
  { timeout: 0 },
  (wipes) => {
    for (let seed = 1; seed <= RUNS; seed += 1) {
      const { text, isSafe, isIdempotent } = storm(seed, wipes);
      const run = runText(text);
      expect(brokenClaims(run), text).toEqual([]);
      // KIP-966: fewer than min.insync.replicas brokers may lose their unflushed records.
      if (isSafe) expect([...matches(run, 'acknowledged-lost'), ...matches(run, 'unclean-election')], text).toEqual([]);
      expect(new Set(logsOf(run)).size, text).toBe(1);
      for (const { log, highWatermark, partition, settings } of replicasOf(run)) {
        expect([highWatermark, partition.isr], text).toEqual([log.length, settings.brokers]);
        const distinct = new Set(log.slice(0).map((one) => `${one.producer} ${one.sequence}`)).size;
        if (isIdempotent) expect([distinct, matches(run, 'duplicate-record')], text).toEqual([log.length, []]);
        else if (distinct < log.length) expect(matches(run, 'duplicate-record'), text).not.toEqual([]);
      }
    }
  },
);
