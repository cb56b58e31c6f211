/** Colours a slider by how the run ends with each value, and says in words where it goes wrong. */

import { useMemo } from 'react';
import * as strings from '#strings/map.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { asWritten } from '../../../core/sim/as-written.ts';
import type { OptionDefinition } from '../../../core/sim/protocol/options.ts';
import { SEVERITY_STYLES } from '../../../draw/map/severity-styles.ts';
import { useDerived } from '../../../scheduling/derived.ts';
import type { Settings } from '../../../store/foresight.ts';
import { setOption } from '../../../store/option-edits.ts';
import { DIFFERENCES, isWorse } from '../../../story/effects/difference.ts';
import { SEVERITY_WORDS, type Span, spansOf } from '../../../story/map/spans.ts';
import { looksAlike } from '../../../story/map/trial-result.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import { answersTo } from '../background/answers-to.ts';
import { isShortRun } from '../background/short-run.ts';
import styles from './map.module.css';
import { pale, triedStops } from './tried-stops.ts';

export interface DialAheadProps {
  readonly option: OptionDefinition;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly textOf: (value: number) => string;
  /** How often the slider has been touched. After another edit, its colours wait for the next touch. */
  readonly touches: number;
}

/** A pointer that only passes starts nothing. */
const DELAY_MS = 150;
/** A typed value can stretch a slider to any number of steps. It then has no colours. */
const MAX_STEPS = 5000;

const samplesOf = answersTo('settings', DELAY_MS);

export function DialAhead({ option, min, max, step, textOf, touches }: DialAheadProps) {
  const { id, fallback } = option;
  const scenario = useScenario();
  const others = useMemo(() => othersOf(scenario, option), [option, scenario]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the colours depend on all of the scenario but this option
  const settings = useMemo((): Settings | undefined => {
    const length = Math.floor((max - min) / step) + 1;
    const place = (_: unknown, index: number) => ({ from: min + index * step, to: min + (index + 1) * step });
    return length > 1 && length <= MAX_STEPS ? { id, fallback, places: Array.from({ length }, place) } : undefined;
  }, [others, id, fallback, min, max, step]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: as they were at the last touch
  const touchedWith = useMemo(() => others, [touches]);
  const isShort = useSession((state) => isShortRun(state.simulation));
  const samples = useDerived(isShort && touchedWith === others ? settings && samplesOf(settings) : undefined);
  const isOutdated = useSession(({ draft }) => draft !== undefined && othersOf(draft.scenario, option) !== others);
  if (samples === undefined || isOutdated) return null;
  const spans = spansOf(samples, { from: min, to: max }, looksAlike);
  const percent = (value: number) => `${(100 * (value - step / 2 - min)) / (max - min)}%`;
  const stops = spans.flatMap(({ to, shown, samples }) => {
    const { fill } = SEVERITY_STYLES[shown];
    return [...triedStops(samples, fill, pale(fill), percent), `${pale(fill)} 0 ${percent(to)}`];
  });
  const words = tellSpans(spans, step, textOf);
  return (
    <>
      <span className={styles.band} style={{ background: `linear-gradient(to right, ${stops.join()})` }} />
      <span className={styles.dialWords} title={words} data-testid="dial-ahead">
        {words}
      </span>
    </>
  );
}

function othersOf(scenario: Scenario, { id, fallback }: OptionDefinition): string {
  return JSON.stringify(setOption(id, fallback, fallback)(asWritten(scenario)));
}

/** Names the values with the worst result, or else those that were lucky, or else those without harm. */
function tellSpans(spans: readonly Span[], step: number, textOf: DialAheadProps['textOf']): string {
  const severities = DIFFERENCES.filter(
    (severity) => severity !== 'unknown' && spans.some((span) => span.shown === severity),
  );
  const severity =
    severities.findLast(isWorse) ??
    severities.findLast((one) => one === 'fine' || one === 'lucky') ??
    severities.at(-1);
  if (severity === undefined) return '';
  if (severities.length === 1) return strings.atAllValues(SEVERITY_WORDS[severity]);
  const named = spans.filter((span) => span.shown === severity);
  const ranges = named.map(({ from, to }) =>
    to - step > from ? `${textOf(from)}–${textOf(to - step)}` : textOf(from),
  );
  const isAllTried = named.every(({ from, to, samples }) => samples.length >= Math.round((to - from) / step));
  return (isAllTried ? strings.atValues : strings.atValuesTried)(SEVERITY_WORDS[severity], ranges.join(', '));
}
