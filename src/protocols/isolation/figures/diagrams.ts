import * as strings from '#strings/transaction-checker.ts';
import { runWith } from '../../common/run-with.ts';
import type { Diagram, Entry, TableRow } from '../../toolkit.ts';
import {
  ANOMALY_TITLES,
  codeText,
  drawAnomaly,
  FONTS,
  nameOf,
  paragraph,
  statesIn,
  table,
  withNames,
} from '../../toolkit.ts';
import { LEVEL_TITLES, LEVELS, type Level, options } from '../algorithm/options.ts';
import { readsDirty } from '../algorithm/plan.ts';
import { database } from '../algorithm/store.ts';
import { latestAnomaly, MAX_COMMITS } from '../claims/anomalies.ts';
import { type LevelRun, levelRun, summaryAt } from './level-summary.ts';

/** The latest anomaly before the playhead, as its cycle of dependencies. */
const cycle: Diagram = (view) => {
  const { world, width } = view;
  const [store] = statesIn(database, world);
  const anomaly = store && latestAnomaly(store);
  if (anomaly === undefined) {
    const which = (store?.committed.length ?? 0) > MAX_COMMITS ? `among the last ${MAX_COMMITS} commits` : 'so far';
    const skipped = store && readsDirty(store) ? ' Dirty reads are not counted.' : '';
    return [paragraph(`No cycle of dependencies ${which}.${skipped}`, width, 'muted')];
  }
  const transactions = anomaly.transactions.map((one) => ({ ...one, client: nameOf(view, one.client ?? '') }));
  return [
    paragraph(ANOMALY_TITLES[anomaly.name] + codeText(anomaly), width, 'ink', FONTS.name),
    paragraph(anomaly.dependencies.length > 1 ? strings.arrowMeans : '', width, 'muted'),
    { ...drawAnomaly({ ...anomaly, transactions }, width), words: anomaly.explanation.join(' ') },
  ];
};

/** The open scenario under each of the five levels, up to the playhead. */
const levels: Diagram = {
  *prepare(open) {
    const chosen = open.scenario.options.level ?? options.level.fallback;
    const runs: (readonly [Level, LevelRun])[] = [];
    for (const level of levelsFor(chosen)) runs.push([level, yield* levelRun(yield* runWith(open, { level }))]);
    return ({ world, width }) => {
      const rows = runs.map(([level, run]): TableRow => {
        const { endings, data, anomalies, waits, messages } = summaryAt(run, world.at);
        const ends = endings.map(
          ({ text, isAbort }): Entry => [withNames(open, text), isAbort ? 'role-seeking' : 'ink'],
        );
        const found: TableRow['cells'][number] = anomalies ? [[anomalies, 'fault']] : 'none';
        const cells = [LEVEL_TITLES[level], ends, data, found, String(waits), String(messages)];
        return { cells, isChosen: level === chosen };
      });
      return [table(['Level', 'Transactions so far', 'Data', 'Anomaly', 'Waits', 'Messages'], rows, width)];
    };
  },
};

export const diagrams: Readonly<Record<string, Diagram>> = { cycle, levels };

/** The usual five, adjusted so that the scenario's own level has a row. */
function levelsFor(chosen: unknown): readonly Level[] {
  if (chosen === 'read-uncommitted') return [chosen, ...LEVELS];
  return LEVELS.map((level) => (level === 'snapshot' && chosen === 'repeatable-read' ? chosen : level));
}
