/** How much of a long run is computed, with a button that stops or continues the computation. */

import { useState } from 'react';
import * as strings from '#strings/controls.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { useTimeout } from '../../../views/ui/use-timeout.ts';
import { Button } from './button.tsx';
import styles from './compute-progress.module.css';

/** Progress appears only after this much wall-clock time. */
const SHOW_AFTER_MS = 1500;

interface ComputeProgressProps {
  /** The progress is that of the unfinished run which is furthest behind. */
  readonly runs: readonly Simulation[];
  readonly isStopped: boolean;
  readonly onStop: () => void;
  readonly onContinue: () => void;
}

/** It floats above the element that follows it. */
export function ComputeProgress({ runs, ...props }: ComputeProgressProps) {
  const [run] = runs.filter(({ status }) => status === 'running').sort((a, b) => a.reached - b.reached);
  return run === undefined ? null : <Progress run={run} {...props} />;
}

function Progress({
  run,
  isStopped,
  onStop,
  onContinue,
}: Omit<ComputeProgressProps, 'runs'> & { readonly run: Simulation }) {
  const [isSlow, setSlow] = useState(false);
  useTimeout(SHOW_AFTER_MS, () => setSlow(true));
  if (!isSlow && !isStopped) return null;
  const percent = Math.floor((100 * Math.max(run.reached, 0)) / run.scenario.duration);
  return (
    <div className={styles.anchor}>
      <aside className={styles.progress} aria-label={strings.computingTheRun}>
        <label>
          {strings.percentComputed(percent)}
          <progress max={100} value={percent} />
        </label>
        <Button onClick={isStopped ? onContinue : onStop}>
          {isStopped ? strings.continueComputing : strings.stopComputing}
        </Button>
      </aside>
    </div>
  );
}
