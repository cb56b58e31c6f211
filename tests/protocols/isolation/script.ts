import { resultText } from '../../../src/core/model/trace/operation-text.ts';
import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { database } from '../../../src/protocols/isolation/algorithm/store.ts';
import { latestAnomaly } from '../../../src/protocols/isolation/claims/anomalies.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';
import { runText } from '../../support/gallery-run.ts';
import { steps } from '../../support/run-queries.ts';

/** Runs `1 read x; 2 commit`: statements of the clients C1, C2, …, one every 10 ms, on x=10 and y=20. */
export function runScript(level: string, script: string, ...more: string[]) {
  const lines = script.split(/;\s*/).map((statement, index) => `@${10 * index + 10}ms C${statement}`);
  const head = ['isolation clients=3 duration=1s', 'network delay=1ms', `set level=${level}`, 'initial S1 x=10 y=20'];
  return runText([...head, ...lines, ...more].join('\n'));
}

/** What a client was told. */
export function answersOf({ trace }: ReturnType<typeof runScript>, client: number) {
  const own = trace.operations.filter((one) => one.client === `C${client}`);
  return {
    reads: own.flatMap(({ op, status, result }) => (op === 'read' && status === 'ok' ? String(result) : [])).join(' '),
    commits: own.some(({ op, status }) => String(op) === 'commit' && status === 'ok'),
  };
}

/** The answers to reads and selects, the waits and the aborts, in the order of time. */
export function transcriptOf(run: Simulation): string {
  const answers = run.trace.operations
    .filter(({ op, status }) => ['read', 'select'].includes(op) && status === 'ok')
    .map((one) => ({ at: one.return ?? 0, text: resultText(one.result) }));
  const stops = [...steps(run, 'wait'), ...steps(run, 'decide')]
    .filter(({ detail }) => detail.outcome !== 'commit')
    .map(({ id, detail }) => ({ at: run.trace.at(id), text: `${detail.client}:${detail.reason ?? 'waits'}` }));
  return [...answers, ...stops]
    .sort((a, b) => a.at - b.at)
    .map(({ text }) => text)
    .join(' ');
}

export function anomalyIn(run: Simulation): string {
  const [store] = statesIn(database, worldAt(run, run.reached));
  const anomaly = store && latestAnomaly(store);
  return anomaly === undefined ? 'none' : `${anomaly.name} ${anomaly.code}`;
}
