/** A plot's runs as data. */

import { csvOf } from '../../core/base/csv.ts';
import type { Plot } from './plot-data.ts';
import type { SweepRow } from './sweep-row.ts';

export function rowsOf({ variants, dots, metrics }: Plot): readonly SweepRow[] {
  return variants.flatMap(({ settings }, index) =>
    (dots[index] ?? []).map(({ seed, values, isMoot }) => {
      const [value = null, beside] = values.map((one, place) =>
        typeof one === 'object' ? null : metrics[place]?.unit === 'time' ? Number(one) / 1000 : one,
      );
      return { settings, seed, value, ...(beside !== undefined && { beside }), ...(isMoot && { moot: isMoot }) };
    }),
  );
}

export function plotCsv(plot: Plot): string {
  const measures = plot.metrics.map(({ text, unit }) => (unit === 'time' ? `${text} (ms)` : text));
  const cell = (value: SweepRow['beside']) => (typeof value === 'number' ? value : String(value ?? ''));
  return csvOf([
    [...Object.keys(plot.spec.vary ?? {}), 'seed', ...measures, 'moot'],
    ...rowsOf(plot).map(({ settings, seed, value, beside, moot = false }) => [
      ...Object.values(settings),
      seed,
      ...[value, beside].slice(0, measures.length).map(cell),
      cell(moot),
    ]),
  ]);
}
