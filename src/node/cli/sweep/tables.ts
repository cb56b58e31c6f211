/** The tables that `sweep` prints. */
import { abridged, oneLine } from '../../../core/base/words.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { type Metric, namedQueries, readingsOf } from '../../../story/plot/metric.ts';
import type { Plot } from '../../../story/plot/plot-data.ts';
import { settingsOf } from '../../../story/plot/settings.ts';
import { type Estimate, statisticOf, summaryOf } from '../../../story/plot/statistics.ts';
import { estimateText, exceptionsText, intervalText, numberText, tellPlot } from '../../../story/plot/tell-plot.ts';
import { PROTOCOL, SCENARIO, shortName } from '../../../story/plot/variants.ts';
import { columns, paragraphs } from '../columns.ts';
import { grouped } from '../stderr.ts';

const MAX_LABEL = 60;
const NONE = '-';

export function plotTables(plot: Plot): string {
  return `${paragraphs(...plot.metrics.map((metric, index) => tableOf(plot, metric, index)), [oneLine(tellPlot(plot))])}\n`;
}

function tableOf({ spec, variants, dots, published = [] }: Plot, metric: Metric, index: number): readonly string[] {
  const ifPublished = (cell: string) => (index === 0 && published.length > 0 ? [cell] : []);
  const rows = variants.map(({ labels }, place) => {
    const summary = summaryOf(dots[place] ?? [], metric, index);
    const { estimate } = summary;
    const source = published[place];
    return [
      ...labels.map((label) => abridged(oneLine(label), MAX_LABEL)),
      estimate ? estimateText(estimate, metric) : NONE,
      intervalCell(estimate, metric),
      ...ifPublished(source === undefined ? NONE : numberText(source, metric)),
      [grouped(summary.runs), exceptionsText(summary, metric)].filter(Boolean).join(', of which '),
    ];
  });
  const headings = [
    ...Object.keys(spec.vary ?? {}),
    statisticOf(metric),
    '95 % interval',
    ...ifPublished('published'),
    'runs',
  ];
  return [
    oneLine(metric.name === metric.text ? metric.name : `${metric.name} (${metric.text})`),
    ...columns([headings, ...rows]),
  ];
}

/** An interval without width is shown as its one value. */
function intervalCell(estimate: Estimate | undefined, metric: Metric): string {
  if (estimate === undefined || estimate.isLowerBound || estimate.low === -Infinity) return NONE;
  return intervalText(estimate, metric) || numberText(estimate.low, metric);
}

type Choices = Readonly<Record<'settings' | 'measures', readonly { readonly name: string; readonly title: string }[]>>;

/** `run` has ended. */
export function choicesOf(run: Simulation): Choices {
  const settings = settingsOf(run);
  return {
    settings: [
      ...settings
        .filter(({ group }) => group !== 'processes')
        .map((one) => ({ name: shortName(settings, one), title: one.title })),
      { name: PROTOCOL, title: 'Another protocol, such as "raft processes=3"' },
      { name: SCENARIO, title: 'Another scenario: this, a gallery run such as raft/start-up, or a link' },
    ],
    measures: [
      ...readingsOf(run).flatMap(({ id, name, value }) => (value === undefined ? [] : { name: id, title: name })),
      ...[...namedQueries(run)].map(([name, title]) => ({ name, title })),
    ],
  };
}

export function choicesText({ settings, measures }: Choices): string {
  const lines = (list: Choices['settings']) => columns(list.map(({ name, title }) => [oneLine(name), oneLine(title)]));
  return `${paragraphs(
    ['Settings, for --vary NAME=VALUE. An option of one process is written S1.NAME.', ...lines(settings)],
    ["Measures, for --measure and --beside. A query may use them, as in 'messages > 100'.", ...lines(measures)],
  )}\n`;
}
