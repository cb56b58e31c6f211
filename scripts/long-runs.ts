/**
 * Prints, as JSON, the first run of each protocol made as large as it may be (ten minutes, requests throughout, all
 * processes), and the same in a storm.
 */

import { protocols } from '../src/protocols/catalog.ts';
import { MAX_DURATION } from '../src/scenario/limits.ts';
import { printText } from '../src/scenario/print.ts';
import { parseText } from '../src/scenario/text.ts';
import type { ProtocolDefinition } from '../src/sim/protocol.ts';
import type { Scenario } from '../src/sim/scenario.ts';

/** A request that was made once is repeated this often, µs. */
const EVERY = 500_000;

type Change = (scenario: Scenario) => Scenario;

/** Slow links that lose and repeat, and clients that ask ten times as often. */
const storm: Change = ({ network, workload, ...scenario }) => ({
  ...scenario,
  network: { ...network, delay: [1000, 2_000_000], loss: 0.1, duplicate: 0.1 },
  workload: workload.map((request) => ({
    ...request,
    when: { from: 0, until: MAX_DURATION, every: Math.max(EVERY / 10, workload.length * 10_000) },
  })),
});

function longRun(protocol: ProtocolDefinition, change: Change = (same) => same): string {
  const first = parseText(protocol.gallery[0]?.text ?? '', () => protocol);
  if (!first.ok) throw new Error(`${protocol.id}: ${JSON.stringify(first.error)}`);
  const workload = first.value.workload.map(({ when, ...request }) => ({
    ...request,
    when: { ...('at' in when ? { from: when.at, every: EVERY } : when), until: MAX_DURATION },
  }));
  const long = printText(change({ ...first.value, duration: MAX_DURATION, workload }), protocol);
  const wide = long.replace(/^(\S+)( processes=\S+)?/, `$1 processes=${protocol.limits.processes[1]}`);
  // Faults may name processes that another cast does not have.
  return parseText(wide, () => protocol).ok ? wide : long;
}

const runs = protocols.flatMap((protocol) =>
  [
    [protocol.id, longRun(protocol)],
    [`${protocol.id}+storm`, longRun(protocol, storm)],
  ]
    // Some models of time allow no storm.
    .filter(([, text = '']) => parseText(text, () => protocol).ok),
);
process.stdout.write(JSON.stringify(Object.fromEntries(runs)));
