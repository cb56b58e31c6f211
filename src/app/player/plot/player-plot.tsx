/** The plot in the player. */

import { useCallback, useEffect } from 'react';
import * as strings from '#strings/plot.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MAX_DURATION } from '../../../core/scenario/limits.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { inEnglish } from '../../../store/in-english.ts';
import { isAction } from '../../../story/origin.ts';
import type { Plot } from '../../../story/plot/plot-data.ts';
import { PlotView } from '../../../views/plot/plot-view.tsx';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { useWholeRun } from '../../document/session/use-whole-run.ts';
import { useOpenedDot } from '../picture/opened-dot.ts';
import { OverviewSentence } from '../picture/overview-sentence.tsx';
import styles from './plot.module.css';
import { PlotChoices } from './plot-choices.tsx';
import { editPlot, openDot } from './plot-edits.ts';
import { RunsButton } from './runs-button.tsx';
import { plotSentence, usePlot } from './use-plot.ts';

export function PlayerPlot({ hasChoices }: { readonly hasChoices: boolean }) {
  const run = useWholeRun();
  const shown = usePlot(run);
  // The plot does not tell the run, so its moments would pass unseen.
  useEffect(() => session.stop(), []);
  if (run === undefined) return <p className={controls.nothing}>{strings.waitsForRun}</p>;
  const plot = shown?.plot.ok ? shown.plot.value : undefined;
  const button = <RunsButton run={run} shown={shown} onMore={editPlot} />;
  return (
    <div className={styles.player}>
      {hasChoices ? (
        <PlotChoices isRefused={shown?.plot.ok === false} run={run} plot={plot}>
          {button}
        </PlotChoices>
      ) : (
        <div className={styles.choices}>{button}</div>
      )}
      {shown?.plot.ok === false && (
        <p className={styles.problem} role="alert" lang="en">
          {inEnglish(shown.plot.error)}
        </p>
      )}
      {plot && (
        <PlotView plot={plot} onOpen={openDot}>
          {hasChoices && <Remedies run={run} plot={plot} />}
        </PlotView>
      )}
    </div>
  );
}

/** A prepared run is often too short for other seeds, or has faults that the question is not about. */
function Remedies({ run, plot: { spec, dots, metrics } }: { readonly run: Simulation; readonly plot: Plot }) {
  const { faults, duration } = run.scenario;
  const varies = (setting: RegExp) => Object.keys(spec.vary ?? {}).some((name) => setting.test(name));
  const actions = faults.filter((fault) => isAction(run, fault));
  const isShort = dots
    .flat()
    .some(
      ({ values, isCutShort }) =>
        isCutShort ||
        values.some((value, index) => value && typeof value === 'object' && metrics[index]?.unit !== 'condition'),
    );
  const button = (title: string, change: Partial<Scenario>) => (
    <button
      type="button"
      onClick={() => session.edit((scenario) => ({ ...scenario, ...change, plot: spec }), title, { isExact: true })}
    >
      {title}
    </button>
  );
  return (
    <>
      {isShort &&
        2 * duration <= MAX_DURATION &&
        !varies(/duration$/) &&
        button(strings.runLonger, { duration: 2 * duration })}
      {actions.length < faults.length && !varies(/^fault/) && button(strings.removeFaults, { faults: actions })}
    </>
  );
}

export function PlotHeading() {
  const text = plotSentence(usePlot(useWholeRun()));
  return (
    <OverviewSentence text={text} testId="plot-sentence">
      {text}
    </OverviewSentence>
  );
}

export function BackToPlot({ onPress }: { readonly onPress: () => void }) {
  // The dot that was pressed has gone, and the keyboard must not lose its place.
  const focus = useCallback((button: HTMLElement | null) => button?.focus({ preventScroll: true }), []);
  const { scenario, words } = useOpenedDot();
  const isUnchanged = useSession(({ simulation }) => isWrittenAlike(simulation.scenario, scenario));
  return (
    <p className={styles.back}>
      <Button ref={focus} onClick={onPress}>
        ← {strings.backToPlot}
      </Button>
      {isUnchanged && words}
    </p>
  );
}
