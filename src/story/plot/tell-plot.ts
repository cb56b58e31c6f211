/** A plot in words. No sentence claims a difference that chance could explain. */

import * as strings from '#strings/plot.ts';
import { abridged, asSentence, joined } from '../../core/base/words.ts';
import { eventsOfTerm, termsOf } from '../../core/scenario/query/query.ts';
import { amountText } from '../../core/sim/protocol/amount-text.ts';
import type { Dot, DotValue } from './measure-run.ts';
import type { Metric } from './metric.ts';
import type { Plot } from './plot-data.ts';
import { type Estimate, quantileFor, type Summary, statisticOf, summaryOf } from './statistics.ts';
import { PROTOCOL, SCENARIO, type Variant } from './variants.ts';

interface Told {
  readonly variant: Variant;
  readonly estimate: Estimate;
  /** With an interval that is wider for more rows, whose extremes differ more by chance. */
  readonly guarded: Estimate;
  readonly counted: number;
}

export function tellPlot(plot: Plot): string {
  const dots = plot.dots.flat();
  const short = dots.filter(({ isCutShort }) => isCutShort).length;
  const open = dots.filter(({ hasOpenClaim }) => hasOpenClaim).length;
  return joined([
    ...plot.metrics.flatMap((metric, index) => {
      const warning = warningAbout(plot, metric);
      if (warning) return asSentence(strings.checkMeasure(metric.text, warning));
      const unjudged = dots.filter(({ values }) => hasNoVerdict(values[index], metric)).length;
      return [tellMetric(plot, metric, index), unjudged > 0 && strings.noVerdictIn(unjudged, dots.length)];
    }),
    open > 0 && strings.openClaimsIn(open, dots.length),
    short > 0 && strings.cutShort(short),
  ]);
}

/** A word may be right although the sample runs lack it. A wrong one would give every run the same value. */
export function warningAbout({ dots, metrics }: Plot, metric: Metric): string | undefined {
  const { warning, query } = metric;
  if (!warning?.includes('not a known value')) return warning;
  const [term, other] = termsOf(query);
  const selections = term ? eventsOfTerm(term) : [];
  const tests = selections.flatMap((one) => (one.kind === 'selection' ? one.selection.tests : []));
  const differs =
    new Set(
      dots
        .flat()
        .map(({ values }) => values[metrics.indexOf(metric)])
        .filter((value) => typeof value !== 'object'),
    ).size > 1;
  return differs && tests.every(({ by }) => by === '=') && !other ? undefined : warning;
}

function hasNoVerdict(value: DotValue | undefined, { unit }: Metric): boolean {
  return unit === 'condition' && typeof value === 'object' && value !== null;
}

/** Why a row does not show what its label says. The sentence leaves such rows out, if there are others. */
export function doubtAbout(row: readonly Dot[]): string | undefined {
  if (row.length === 0) return undefined;
  if (row.every(({ isMoot }) => isMoot)) return strings.rowIsMoot;
  return row.every(({ isCutShort }) => isCutShort) ? strings.rowIsShort : undefined;
}

function tellMetric(plot: Plot, metric: Metric, index: number): string {
  const { variants, dots } = plot;
  const { name } = metric;
  const kind = statisticOf(metric);
  const hasSoundRow = dots.some((row) => !doubtAbout(row) && summaryOf(row, metric, index).estimate);
  const all = variants.flatMap((variant, place): readonly Told[] => {
    const { estimate, counted } = summaryOf(dots[place] ?? [], metric, index);
    const guarded = summaryOf(dots[place] ?? [], metric, index, quantileFor(variants.length)).estimate;
    return estimate && guarded && !(hasSoundRow && doubtAbout(dots[place] ?? []))
      ? [{ variant, estimate, guarded, counted }]
      : [];
  });
  const [first] = all;
  if (first === undefined) return strings.noRunHasValue(name);
  const typical = (text: string) => strings.typical(kind, text);
  const amount = ({ estimate, counted }: Told) =>
    estimateText(estimate, metric) +
    (kind === 'share' && !estimate.isLowerBound ? strings.outOf(Math.round(estimate.value * counted), counted) : '');
  const withLabel = (text: string, { variant }: Told) => strings.amountWith(text, variantText(variant));
  const values = dots.flat().map((dot) => dot.values[index] ?? null);
  if (values.every((value) => typeof value !== 'object' && value === values[0]))
    return strings.sameInAll(name, kind === 'share' ? String(values[0]) : 'number', amount(first), values.length);
  if (values.every((value) => typeof value === 'object')) return strings.neverEnds(name);
  if (all.length === 1)
    return `${name}: ${variants.length > 1 ? withLabel(typical(amount(first)), first) : typical(amount(first))}.`;
  // With colours, two variants that differ in one setting say more than the two extremes.
  const groupsBy = (keyOf: (variant: Variant) => unknown) =>
    [...new Set(variants.map(keyOf))].map((key) => all.filter(({ variant }) => keyOf(variant) === key));
  const pair =
    clearestPair(groupsBy(({ settings }) => Object.values(settings)[0])) ??
    clearestPair(groupsBy(({ settings }) => Object.values(settings).slice(1).join('\n'))) ??
    clearestPair([all]);
  if (pair === undefined) {
    const [lowest = first, ...others] = all.toSorted((a, b) => a.estimate.value - b.estimate.value);
    const most = Math.max(...all.map(({ estimate }) => estimate.most ?? estimate.value));
    const ends: readonly [string, string] = all.some(({ estimate }) => estimate.most !== undefined)
      ? [numberText(lowest.estimate.value, metric), numberText(most, metric)]
      : [amount(lowest), amount(others.at(-1) ?? first)];
    return joined([
      strings.noClearDifference(name, kind, typical(ends[0] === ends[1] ? ends[0] : strings.fromTo(...ends))),
      all.every(({ estimate }) => estimate.low === -Infinity) && strings.tooFewRuns,
      clearestPair([all], 'estimate') && strings.apartByChance(variants.length),
      hasSoundRow && dots.some(doubtAbout) && strings.markedLeftOut,
    ]);
  }
  const [one, other] = pair;
  const own = variantText(one.variant, one.variant.labels.length > 1 ? other.variant : undefined);
  const shared = settingTexts(one.variant).filter((text) => settingTexts(other.variant).includes(text));
  return strings.differs(
    shared.length > 0 ? strings.amountWith(`${name},`, shared.join(', ')) : name,
    strings.amountWith(typical(amount(one)), own),
    strings.amountWith(amount(other), variantText(other.variant, one.variant)),
  );
}

/** Within one group, the two that are furthest apart of those whose intervals do not overlap. */
function clearestPair(
  groups: readonly (readonly Told[])[],
  by: 'estimate' | 'guarded' = 'guarded',
): readonly [Told, Told] | undefined {
  const distance = ([a, b]: readonly [Told, Told]) => Math.abs(a.estimate.value - b.estimate.value);
  return groups
    .flatMap((group) => group.flatMap((one, index) => group.slice(index + 1).map((other) => [one, other] as const)))
    .filter(([{ [by]: a }, { [by]: b }]) => a.high < b.low || b.high < a.low)
    .sort((a, b) => distance(b) - distance(a))[0];
}

/** "election timeout 150–300 ms". After another variant, only the values that differ. */
export function variantText(variant: Variant, after?: Variant): string {
  return settingTexts(variant, after).join(', ');
}

function settingTexts({ titles, labels, settings }: Variant, after?: Variant): readonly string[] {
  return Object.keys(settings).flatMap((name, index) => {
    const label = abridged(labels[index] ?? '', 48);
    if (after?.settings[name] === settings[name]) return [];
    const title = titles[index]?.replace(/^\p{Lu}(?=\p{Ll})/u, (letter) => letter.toLowerCase());
    return name === SCENARIO || name === PROTOCOL || (after && titles.length === 1) ? label : `${title} = ${label}`;
  });
}

export function numberText(value: number, { unit }: Metric): string {
  return amountText(value, unit === 'condition' ? 'share' : unit);
}

export function estimateText({ value, most, isLowerBound }: Estimate, metric: Metric): string {
  if (most !== undefined) return intervalText({ value, low: value, high: most }, metric) || numberText(value, metric);
  return isLowerBound ? strings.over(numberText(value, metric)) : numberText(value, metric);
}

/** Empty if there is none, or it has no width. */
export function intervalText({ low, high, isLowerBound }: Estimate, metric: Metric): string {
  if (low === -Infinity || isLowerBound) return '';
  if (high === Infinity) return `≥ ${numberText(low, metric)}`;
  const [from, to] = [numberText(low, metric), numberText(high, metric)];
  const unit = /\D*$/.exec(to)?.[0] ?? '';
  return from === to ? '' : `${from.endsWith(unit) ? from.slice(0, from.length - unit.length) : from}–${to}`;
}

/** "3 unfinished, 1 moot" */
export function exceptionsText({ unfinished, withoutValue, moot }: Summary, { unit }: Metric): string {
  return [
    unfinished && (unit === 'condition' ? strings.withoutVerdict : strings.unfinished)(unfinished),
    withoutValue && strings.withoutValue(withoutValue),
    moot && strings.moot(moot),
  ]
    .filter(Boolean)
    .join(', ');
}

export function tellSummary(summary: Summary, metric: Metric): string {
  const { estimate, runs } = summary;
  const interval = estimate && intervalText(estimate, metric);
  const typical = estimate && strings.typical(statisticOf(metric), estimateText(estimate, metric));
  return [interval ? `${typical} (${interval})` : typical, strings.runs(runs), exceptionsText(summary, metric)]
    .filter(Boolean)
    .join(', ');
}

export function tellDot({ seed, values, isMoot }: Dot, metrics: readonly Metric[]): string {
  const amounts = metrics.map((metric, index) => {
    const value = values[index] ?? null;
    if (value === null) return strings.noValue;
    if (hasNoVerdict(value, metric)) return strings.noVerdict;
    if (typeof value === 'object') return strings.unfinishedAfter(numberText(value.atLeast, metric));
    return typeof value === 'number' ? numberText(value, metric) : value ? strings.yes : strings.no;
  });
  return joined([strings.seedHas(seed, amounts.join('; ')), isMoot && strings.faultIsMoot]);
}
