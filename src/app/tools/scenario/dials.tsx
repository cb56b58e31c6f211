/** The guide's sliders for a protocol's main options. The run is recomputed during a drag. */

import { ChartScatter } from 'lucide-react';
import { useState } from 'react';
import * as strings from '#strings/inspector.ts';
import { ceilingOf, unmetNeed } from '../../../core/scenario/validate/option-fit.ts';
import type { OptionDefinition } from '../../../core/sim/protocol/options.ts';
import { logFailure } from '../../../scheduling/scheduler.ts';
import { setOption } from '../../../store/option-edits.ts';
import controls from '../../../views/ui/controls.module.css';
import { extra } from '../../../views/ui/lazy.tsx';
import { Slider } from '../../base/controls/slider.tsx';
import { session, useScenario, useSession } from '../../document/session/session.ts';
import { useSeesAhead } from '../../player/background/use-sees-ahead.ts';
import styles from './dials.module.css';
import { optionText } from './option-text.ts';

const DialAhead = extra(async () => (await import('../../player/map/dial-ahead.tsx')).DialAhead);

export function Dials() {
  const protocol = useSession((state) => state.simulation.protocol);
  const scenario = useScenario();
  const dials = protocol.options.filter(
    (option) => option.dial !== undefined && unmetNeed(option, scenario, protocol) === undefined,
  );
  if (dials.length === 0) return null;
  return (
    <fieldset className={styles.dials} aria-label={strings.dials}>
      {dials.map((option) => (
        <Dial key={option.id} option={option} />
      ))}
    </fieldset>
  );
}

interface DialProps {
  readonly option: OptionDefinition;
}

function Dial({ option }: DialProps) {
  const value = useValue(option);
  const range = useRange(option);
  const isDue = useHasRested();
  const mayPlot = useSeesAhead();
  const seesAhead = mayPlot && isDue;
  return (
    <div className={styles.dial} title={option.hint}>
      <span className={`${controls.label} ${styles.name}`}>{option.title}</span>
      <DialSlider option={option} />
      <span className={`${controls.label} ${controls.value} ${styles.value}`}>{optionText(option, value)}</span>
      {mayPlot && (
        <button
          type="button"
          className={styles.plot}
          title={strings.plotOption(option.title)}
          aria-label={strings.plotOption(option.title)}
          onClick={() =>
            import('../../player/plot/plot-edits.ts').then(({ plotOption }) => plotOption(option.id), logFailure)
          }
        >
          <ChartScatter size={16} />
        </button>
      )}
      {seesAhead && range && <DialAhead option={option} {...range} textOf={(one) => optionText(option, one)} />}
    </div>
  );
}

/** Whether the drawn run has stood still once. On two cores, starting a worker earlier would make it stutter. */
function useHasRested(): boolean {
  const [hasRested, setHasRested] = useState(false);
  const rests = useSession(({ chapter, playing, isResting }) => chapter !== undefined && (!playing || isResting));
  if (rests && !hasRested) setHasRested(true);
  return hasRested;
}

export function DialSlider({ option }: DialProps) {
  const value = useValue(option);
  const range = useRange(option);
  const { id, title, fallback } = option;
  if (range === undefined) return null;
  const turn = (next: number, settled: boolean) => session.edit(setOption(id, next, fallback), title, settled);
  return (
    <Slider
      name={title}
      value={value}
      {...range}
      valueText={optionText(option, value)}
      onChange={(next) => turn(next, false)}
      onSettle={(next) => turn(next, true)}
    />
  );
}

/** It includes a value that was typed outside the usual range. */
function useRange(option: OptionDefinition) {
  const value = useValue(option);
  const ceiling = useCeiling(option);
  const { dial } = option;
  return dial && { min: Math.min(dial.from, value), max: Math.min(Math.max(dial.to, value), ceiling), step: dial.step };
}

function useCeiling(option: OptionDefinition): number {
  return useSession((state) => ceilingOf(option, state.simulation.scenario.processes));
}

/** The value that takes effect. */
function useValue(option: OptionDefinition): number {
  const written = useSession((state) => Number(state.simulation.scenario.options[option.id] ?? option.fallback));
  return Math.min(written, useCeiling(option));
}
