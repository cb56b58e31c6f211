/** The statechart of one process at the playhead, fitted to its box. */
import { useRef } from 'react';
import * as strings from '#strings/figure-titles.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { FigureProps } from '../figure.ts';
import styles from '../scene/scene.module.css';
import { lazy } from '../ui/lazy.tsx';
import { useSize } from '../ui/use-size.ts';

const StatechartView = lazy(async () => (await import('./statechart-view.tsx')).StatechartView);

interface StatechartFigureProps extends Pick<FigureProps, 'world' | 'protocol' | 'scenario' | 'trace' | 'selection'> {
  /** Defaults to the selected process, or the first. */
  readonly statechartOf?: ProcessId | undefined;
  readonly onPickRule?: (rule: string) => void;
  readonly onPickChart?: (process: ProcessId) => void;
}

export function StatechartFigure({ selection, statechartOf, onPickChart, ...run }: StatechartFigureProps) {
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const process = statechartOf ?? (selection?.kind === 'process' ? selection.process : run.scenario.processes[0]);
  return (
    <section ref={box} className={styles.stage} aria-label={strings.statechart}>
      {size !== undefined && process !== undefined && (
        <StatechartView {...run} process={process} size={size} onPick={(id) => onPickChart?.(id)} />
      )}
    </section>
  );
}
