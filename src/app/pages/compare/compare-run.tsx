/** One run on the Compare page: its name, its scene and its timeline. */

import { useCallback, useEffect, useMemo, useState } from 'react';
import * as strings from '#strings/compare.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import { plainText, sentenceParts } from '../../../draw/sentence.ts';
import { figureTitles, isScene } from '../../../protocols/figure-titles.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { playheadOf } from '../../../store/playhead.ts';
import { type SideBySideStore, type SideName, seek } from '../../../store/side-by-side.ts';
import { shownMoment } from '../../../story/moments/moments.ts';
import { runTitle } from '../../../story/title.ts';
import type { Selection } from '../../../story/view/selection.ts';
import { AnySceneView } from '../../../views/scene/any-scene-view.tsx';
import controls from '../../../views/ui/controls.module.css';
import { usePrefersReducedMotion } from '../../base/browser/use-reduced-motion.ts';
import { usePageTheme } from '../../document/session/ui.ts';
import { StillTimeline } from '../../player/picture/still-timeline.tsx';
import { RUN_NAMES, useSides, useSnapshot } from '../../tools/compare/compare.ts';
import styles from './compare-page.module.css';
import { RunPicker } from './run-picker.tsx';

interface ComparedRunProps {
  readonly store: SideBySideStore;
  readonly side: SideName;
}

export function ComparedRun({ store, side }: ComparedRunProps) {
  const snapshot = useSnapshot(store, side);
  const { simulation, cursor } = snapshot;
  const moment = useTask(snapshot, (now) => shownMoment(now.simulation, now.cursor))?.value;
  const window = useSides(store, (state) => state.window);
  const theme = usePageTheme();
  const reducedMotion = usePrefersReducedMotion();
  const [selection, select] = useState<Selection>();
  const [hover, setHover] = useState<EventId>();
  const { protocol, scenario } = simulation;
  // biome-ignore lint/correctness/useExhaustiveDependencies: event ids are invalid in another run
  useEffect(() => {
    select(undefined);
    setHover(undefined);
  }, [sourceOf(scenario)]);
  const noop = useCallback(() => {}, []);
  const { playhead, onSeek, onWindow } = useTime(store, side);
  const scene = figureTitles(protocol).find(({ id }) => isScene(protocol, id))?.id;
  const figure = {
    name: strings.stageOfTheRun(RUN_NAMES[side]),
    world: worldAt(simulation, cursor),
    selection,
    reducedMotion,
    playhead,
    onSelect: select,
    onOpen: noop,
    onCutAcross: noop,
  };
  return (
    <section
      className={`${controls.card} ${styles.run}`}
      aria-label={strings.theRun(RUN_NAMES[side], runTitle(scenario, protocol))}
    >
      <RunPicker store={store} side={side} />
      <p className={styles.sentence}>{plainText(sentenceParts(simulation, figure.world, moment, scene))}</p>
      <div className={styles.pictures}>
        <div className={styles.stage}>
          <AnySceneView {...figure} simulation={simulation} figure={scene} />
        </div>
        <div className={styles.timeline}>
          <StillTimeline
            name={strings.timelineOfTheRun(RUN_NAMES[side])}
            {...{ simulation, window, cursor, playhead, selection, hover, theme, onSeek, onWindow }}
            onSelect={select}
            onHover={setHover}
          />
        </div>
      </div>
    </section>
  );
}

/** The playhead and time window that both runs share. */
function useTime(store: SideBySideStore, side: SideName) {
  const playhead = useMemo(
    () => playheadOf(store, (state) => Math.min(state[side].scenario.duration, Math.max(state[side].reached, 0))),
    [store, side],
  );
  const onSeek = useCallback((to: number) => seek(store, to), [store]);
  const onWindow = useCallback((window: { from: number; to: number }) => store.setState({ window }), [store]);
  return { playhead, onSeek, onWindow };
}
