/** What has become of the transactions of a run by some moment: one row of the figure *Levels*. */

import type { AnomalyName, Simulation, TrueTime } from '../../toolkit.ts';
import { countWhile, present, statesIn, worldAt } from '../../toolkit.ts';
import { itemText, stepAt, steps } from '../algorithm/messages.ts';
import { dataOf, type Store, versionAt } from '../algorithm/state.ts';
import { database } from '../algorithm/store.ts';
import { anomalyAt } from '../claims/anomalies.ts';

/** A run, read once, so that each frame only searches it. Every list of times is ascending. */
export interface LevelRun {
  /** At the end of the run. */
  readonly store: Store;
  readonly commits: readonly TrueTime[];
  readonly aborts: readonly TrueTime[];
  readonly waits: readonly TrueTime[];
  readonly sends: readonly TrueTime[];
  readonly firstEndings: readonly (Ending & { readonly at: TrueTime })[];
  /** When each kind first occurs. */
  readonly anomalies: ReadonlyMap<AnomalyName | 'dirty read', TrueTime>;
}

export interface Ending {
  readonly text: string;
  readonly isAbort: boolean;
}

/** More transactions are counted instead of listed. */
const MAX_ENDINGS = 3;
const MAX_KEYS = 4;

export function* levelRun(simulation: Simulation): Generator<undefined, LevelRun> {
  const { trace, reached } = simulation;
  const store = present(statesIn(database, worldAt(simulation, reached))[0], 'the database');
  const [commits, aborts, waits, sends]: [number[], number[], number[], number[]] = [[], [], [], []];
  const firstEndings: LevelRun['firstEndings'][number][] = [];
  const anomalies = new Map<AnomalyName | 'dirty read', TrueTime>();
  for (let id = 0; id < trace.length; id += 1) {
    if (id % 256 === 255) yield;
    const [at, step] = [trace.at(id), stepAt(trace, id)];
    if (trace.kind(id) === 'send') sends.push(at);
    if (step?.name === 'wait') waits.push(at);
    if (step?.name === 'read' && step.detail.dirty && !anomalies.has('dirty read')) anomalies.set('dirty read', at);
    if (step?.name !== 'decide') continue;
    const { reason } = step.detail;
    const text = steps.decide(step.process, step.detail);
    if (firstEndings.length < MAX_ENDINGS) firstEndings.push({ at, text, isAbort: reason !== undefined });
    (reason === undefined ? commits : aborts).push(at);
    const name = reason === undefined ? anomalyAt(store, commits.length)?.name : undefined;
    if (name !== undefined && !anomalies.has(name)) anomalies.set(name, at);
  }
  return { store, commits, aborts, waits, sends, firstEndings, anomalies };
}

export function summaryAt(run: LevelRun, now: TrueTime) {
  const [commits, aborts] = [countUntil(run.commits, now), countUntil(run.aborts, now)];
  const endings: readonly Ending[] =
    commits + aborts <= MAX_ENDINGS
      ? run.firstEndings.slice(0, commits + aborts)
      : [
          { text: `${commits} committed`, isAbort: false },
          { text: `${aborts} aborted`, isAbort: aborts > 0 },
        ];
  const keys = dataOf(run.store).map(({ key }) => key);
  const data = keys.slice(0, MAX_KEYS).map((key) => itemText({ key, value: versionAt(run.store, key, commits).value }));
  return {
    endings,
    data: [...data, ...(keys.length > MAX_KEYS ? ['…'] : [])].join(' '),
    anomalies: [...run.anomalies].flatMap(([name, at]) => (at <= now ? name : [])).join(', '),
    waits: countUntil(run.waits, now),
    messages: countUntil(run.sends, now),
  };
}

function countUntil(times: readonly TrueTime[], now: TrueTime): number {
  return countWhile(times, (at) => at <= now);
}
