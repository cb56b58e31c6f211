import { passingWorld, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { wipedAt } from '../../../src/protocols/common/past-events.ts';
import { isDownAtEnd } from '../../../src/protocols/common/recent-history.ts';
import { newestIn } from '../../../src/protocols/spanner/algorithm/ledger.ts';
import { stepsIn } from '../../../src/protocols/spanner/algorithm/messages.ts';
import { server } from '../../../src/protocols/spanner/algorithm/server.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';
import { brokenClaims } from '../../support/run-queries.ts';
import { dice } from '../../support/storm.ts';

const SERVERS = ['A1', 'A2', 'A3', 'B1', 'B2', 'B3'];
const OPERATIONS = 14;

/**
 * The storm ends by 2 s, and then one server of each group may lose its disk or crash for good. C3 may stay down.
 * In one storm of four, clocks may be off by more than ε.
 */
export function storm(seed: number): string {
  const { within, oneOf, some } = dice(seed, 1, 1);
  const epsilon = oneOf(1, 7, 40);
  const error = oneOf(epsilon, epsilon, epsilon, 100);
  const everyone = [...SERVERS, 'C1', 'C2', 'C3'];
  const fault = () => {
    const from = within(1, 1400);
    const one = oneOf('A1', 'B1', ...SERVERS);
    const other = oneOf(...everyone.filter((id) => id !== one));
    const what = oneOf(
      `crash ${one}`,
      `crash C${within(1, 3)}`,
      `pause ${other}`,
      `isolate ${other}`,
      `cut ${one}->${other}`,
      `partition ${one}/${SERVERS.filter((id) => id !== one)}`,
    );
    return `@${from}ms..${from + within(5, 600)}ms ${what}`;
  };
  const operation = () => oneOf('audit', `transfer from=${oneOf('Alice', 'Bob')} amount=${within(1, 99)}`);
  return [
    `spanner clients=3 seed=${seed} duration=10s`,
    'network delay=1..8ms',
    `set epsilon=${epsilon}ms lockTimeout=${oneOf(100, 700)}ms requestTimeout=${oneOf(60, 300)}ms`,
    `@0s..2s degrade *-* loss=${oneOf(0, 0, 15)}% duplicate=${oneOf(0, 20)}% delay=1..${oneOf(8, 30, 120)}ms`,
    ...everyone.map((id) => `@0s skew ${id} by=${oneOf(-error, error, 1)}ms`),
    ...some(OPERATIONS, OPERATIONS, () => `@${within(1, 1500)}ms C${within(1, 3)} ${operation()}`),
    ...some(0, 8, fault),
    ...some(0, 1, () => `@${within(1, 1500)}ms crash C3`),
    ...['A', 'B'].flatMap((group) =>
      some(0, 1, () => `@${within(3000, 3060)}ms ${oneOf('wipe', 'crash')} ${group}${within(1, 3)}`),
    ),
    `@3s C1 transfer from=${oneOf('Alice', 'Bob')} amount=1`,
    '@3.03s C2 audit',
  ].join('\n');
}

/** Disks are lost in the middle of the storm, when they may hold the only copies. */
export function stormWithLostDisks(seed: number): string {
  const { within, oneOf, some } = dice(-seed, 1, 1);
  return [storm(seed), ...some(1, 4, () => `@${within(1, 1500)}ms wipe ${oneOf(...SERVERS)}`)].join('\n');
}

/** Compares all audits and replicas with the committed transfers, done one by one in timestamp order. */
export function defectsOf(run: Simulation): readonly string[] {
  const commits = stepsIn('finish', run.trace).flatMap(({ detail: { transfer, version } }) =>
    version ? [{ transfer, timestamp: version.timestamp }] : [],
  );
  // A crashed client hears no answer. All attempts at one transfer have the same `began`, and count once.
  const all = [...commits, ...stepsIn('transferred', run.trace).map(({ detail }) => detail)];
  const transfers = [...new Map(all.map((one) => [`${one.transfer.client} ${one.transfer.began}`, one])).values()];
  const balanceAt = (account: string, at: number) =>
    transfers
      .filter(({ timestamp }) => timestamp <= at)
      .reduce((sum, { transfer: { payer, amount } }) => sum + (payer === account ? -amount : amount), 100);
  const servers = statesIn(server, passingWorld(run, run.reached)).filter(
    ({ id }) => wipedAt(run, id) < 0 && !isDownAtEnd(run.trace, id),
  );
  const checks = {
    blocked: !run.verdicts.some(({ claim, holds }) => claim === 'nothing-blocked' && holds),
    unanswered: run.trace.operations.slice(-2).some(({ status }) => status !== 'ok'),
    locked: servers.some(({ lock, ledger }) => lock ?? ledger.prepared),
    'wrong balance': servers.some(({ ledger, account }) => newestIn(ledger).balance !== balanceAt(account, Infinity)),
    'wrong audit': stepsIn('audit', run.trace).some(
      ({ detail }) => detail.Alice.balance !== balanceAt('Alice', detail.timestamp),
    ),
  };
  return [...brokenClaims(run), ...Object.entries(checks).flatMap(([name, isFound]) => (isFound ? [name] : []))];
}
