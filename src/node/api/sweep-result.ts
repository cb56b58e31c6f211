/** A finished sweep as plain data. */
import { printText } from '../../core/scenario/text/print.ts';
import { rowsOf } from '../../story/plot/rows.ts';
import { statisticOf, summaryOf } from '../../story/plot/statistics.ts';
import { tellPlot } from '../../story/plot/tell-plot.ts';
import type { Sweep } from './sweep-plan.ts';
import type { SweepResult, SweepSummary } from './sweep-types.ts';

export function sweepResult(sweep: Sweep): SweepResult {
  const { scenario, protocol, spec, seeds, shard, dots } = sweep;
  const result = { rows: rowsOf(sweep), summaries: summariesOf(sweep), text: tellPlot(sweep) };
  if (shard === undefined) return result;
  // Rows do not say how long an unfinished wait has lasted, which the median of all shards needs.
  const request = { ...spec, seeds, scenario: printText(scenario, protocol) };
  return { ...result, shard: { part: `${shard.index + 1}/${shard.count}`, request, dots } };
}

function summariesOf({ metrics, variants, dots }: Sweep): readonly SweepSummary[] {
  return metrics.flatMap((metric, index) => {
    const amount = (value = Number.NaN) =>
      Number.isFinite(value) ? value / (metric.unit === 'time' ? 1000 : 1) : null;
    return variants.map(({ settings }, place) => {
      const { estimate, ...counts } = summaryOf(dots[place] ?? [], metric, index);
      return {
        settings,
        measure: metric.text,
        statistic: statisticOf(metric),
        value: estimate?.isLowerBound ? null : amount(estimate?.value),
        low: amount(estimate?.low),
        high: amount(estimate?.high),
        ...counts,
      };
    });
  });
}
