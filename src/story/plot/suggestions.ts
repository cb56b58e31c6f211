/** What a plot shows until the user chooses: a measure, a setting, and a setting's values. */

import { evenSample } from '../../core/base/even-sample.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Json, Scenario } from '../../core/model/scenario.ts';
import { BROKEN } from '../../core/scenario/query/read-query.ts';
import { printField } from '../../core/scenario/text/fields.ts';
import { ceilingOf, unmetNeed } from '../../core/scenario/validate/option-fit.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Catalog } from '../../core/sim/protocol.ts';
import { measuresOf } from '../effects/measures.ts';
import { originOf } from '../origin.ts';
import { toldOutcome } from '../outcome/account.ts';
import { measureRun } from './measure-run.ts';
import { type Metric, readingsOf, readMetric } from './metric.ts';
import { DAMAGED } from './readings.ts';
import { inJsonUnits, type Setting, type Subject, settingNamed, settingsOf } from './settings.ts';
import { PROTOCOL, SCENARIO, THIS, type Variant, type Varied, variantsOf } from './variants.ts';

const MAX_VALUES = 6;
/** In a larger run, trying its options first would delay the first dots. */
const MAX_TRIED_EVENTS = 3000;
const MAX_TRIED_OPTIONS = 5;
const CLEAR_RATIO = 1.1;
const FACTORS = [0.25, 0.5, 1, 2, 4];
/** Of the width of a range of timeouts. */
const WIDTHS = [1 / 30, 1 / 6, 0.5, 1, 2];

/** The run's harm if it has any or was only lucky, and else its first wait. */
export function usualMeasure(run: Simulation): string {
  const readings = readingsOf(run).filter(({ value, isMinor }) => value && !isMinor);
  const harm = measuresOf(run).find(({ cost, value }) => cost?.kind === 'harm' && value > 0);
  if (run.verdicts.some(({ holds }) => holds === false)) return BROKEN;
  const { risk, result } = toldOutcome(run) ?? {};
  // Two given runs that both end well differ in something else.
  if (risk && (result === 'allowed' || run.scenario.plot?.vary?.[SCENARIO] === undefined)) return DAMAGED;
  const hasStory = run.scenario.faults.length + run.scenario.workload.length > 0;
  const telling = readings.find(({ id, isUnfinished }) => !isUnfinished && !(id === 'first-leader' && hasStory));
  return (telling?.id === 'new-leader' ? telling : (harm ?? telling ?? readings[0]))?.id ?? 'messages';
}

/** The changed rule or flaw; else the first option that moves the measure; else the network. */
export function* usualVary(run: Simulation, measure: string, catalog: Catalog): Pieces<Varied> {
  const { scenario, protocol } = run;
  const metric = yield* readMetric(measure, run);
  if (!metric.ok) return {};
  const used = protocol.options.filter((option) => unmetNeed(option, scenario, protocol) === undefined);
  const options = [
    ...used.filter(({ dial }) => dial),
    ...used.filter(({ kind }) => kind === 'durations'),
    ...used.filter(({ kind }) => kind === 'boolean' || kind === 'choice'),
  ]
    .slice(0, MAX_TRIED_OPTIONS)
    .map(({ id }) => id);
  const names = [
    ...Object.keys(scenario.rules ?? {}).map((id) => `rule.${id}`),
    ...(scenario.flaws.length > 0 ? ['break'] : []),
    ...options,
    // With loss less happens, which would look like less harm.
    ...(metric.value.unit === 'time' ? ['network.loss'] : []),
    'network.delay',
  ];
  for (const name of names) {
    const values = usualValues(run, name, catalog);
    const variants = variantsOf(run, { [name]: evenSample(values, 2) }, catalog);
    if (values.length < 2 || !variants.ok) continue;
    const isTried = options.includes(name) && run.trace.length <= MAX_TRIED_EVENTS;
    if (!isTried || (yield* differ(variants.value, metric.value))) return { [name]: values };
  }
  return {};
}

function* differ(variants: readonly Variant[], metric: Metric): Pieces<boolean> {
  const numbers: number[] = [];
  for (const variant of variants) {
    const [value] = (yield* measureRun(variant, 1, [metric])).values;
    numbers.push(typeof value === 'object' ? Infinity : Number(value));
  }
  return Math.max(...numbers) > CLEAR_RATIO * Math.min(...numbers);
}

/** Only values that the scenario accepts. */
export function usualValues(run: Subject, name: string, catalog: Catalog): readonly string[] {
  const { id, gallery } = run.protocol;
  if (name === PROTOCOL) return [id];
  if (name === SCENARIO) {
    const others = gallery.filter((one) => one !== originOf(run).gallery);
    return [THIS, ...others.slice(0, 1).map(({ path }) => `${id}/${path}`)];
  }
  const setting = settingNamed(settingsOf(run), name);
  if (setting === undefined) return [];
  const texts =
    setting.choices ??
    around(setting, run.scenario).map((value) => (typeof value === 'string' ? value : printField(setting.kind, value)));
  return [...new Set(texts)].filter((value) => variantsOf(run, { [name]: [value] }, catalog).ok).slice(0, MAX_VALUES);
}

function around({ name, kind, current, option, group }: Setting, scenario: Scenario): readonly Json[] {
  if (kind === 'boolean') return [false, true];
  if (kind === 'word') return [current ?? [], group === 'faults' ? scenario.processes : []].flat();
  if (kind === 'durations' || kind === 'numbers') {
    const [low = 0, high = 0] = Array.isArray(current) ? current : [10, 40];
    if (option && high > low)
      return WIDTHS.map((share) => [low, share === 1 ? high : low + tidy(share * (high - low))]);
    return FACTORS.map((factor) => [low * factor, high * factor]);
  }
  const now = Number(current ?? 0);
  const withNow = (values: readonly number[]) => [now, ...values].sort((a, b) => a - b);
  if (kind === 'probability') return withNow([0, 0.05, 0.1, 0.2, 0.4]);
  if (option?.dial) {
    const { from, to, step } = option.dial;
    const steps = (Math.min(to, ceilingOf(option, scenario.processes)) - from) / step;
    return withNow(
      [0, 0.25, 0.5, 0.75, 1].map((share) => Number(inJsonUnits(kind, from + step * Math.round(share * steps)))),
    );
  }
  if (name === 'run.processes') return withNow([3, 5, 7, 9, 15]);
  if (kind === 'integer' && Math.abs(now) < 8) return withNow([1, 2, 3, 5, 8]);
  const middle =
    now ||
    (group === 'faults'
      ? tidy(startOf(name, scenario) ?? scenario.duration / 16_000)
      : name === 'network.tail'
        ? 100
        : 4);
  const scaled = FACTORS.map((factor) => (factor === 1 ? middle : tidy(middle * factor)));
  if (!/^fault\d+\.(?:at|after)$/.test(name)) return withNow(kind === 'integer' ? scaled.map(Math.round) : scaled);
  const starts = withNow(scaled.filter((ms) => ms * 1000 < scenario.duration));
  return [printField('durations', [0, Math.max(...starts)]), ...starts];
}

/** When a fault with a condition has begun in this run, ms. */
function startOf(name: string, { faults, duration }: Scenario): number | undefined {
  const at = faults[Number(/^fault(\d+)\.at$/.exec(name)?.[1]) - 1]?.at;
  return at && at < duration ? at / 1000 : undefined;
}

function tidy(value: number): number {
  return Number(value.toPrecision(2));
}
