/** The pictures of the Compare page: each run's scene, and both timelines. */

import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import * as strings from '#strings/compare.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import { plainText, sentenceParts } from '../../../draw/sentence.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { type SideBySideStore, type SideName, seek } from '../../../store/side-by-side.ts';
import { figureTitles, isScene } from '../../../story/figure-titles.ts';
import { isAtEnd, momentShownAt } from '../../../story/moments/shown-moment.ts';
import type { Selection } from '../../../story/view/selection.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { outcomeAt } from '../../../tell/moment-at.ts';
import controls from '../../../views/ui/controls.module.css';
import { usePrefersReducedMotion } from '../../base/browser/use-reduced-motion.ts';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { RunPair } from '../../player/picture/run-pair.tsx';
import { RunScene } from '../../player/picture/run-scene.tsx';
import { StillTimeline, useFolded } from '../../player/picture/still-timeline.tsx';
import { RUN_NAMES, useSnapshot } from '../../tools/compare/compare.ts';
import styles from './compare-page.module.css';
import { playheadOf } from './playhead.ts';
import { RunCard } from './run-card.tsx';

export function ComparedRuns({ store }: { readonly store: SideBySideStore }) {
  const left = useSide(store, 'left');
  const right = useSide(store, 'right');
  const folded = useFolded(right.simulation, right.cursor);
  const window = useStore(store, (state) => state.window);
  const [isTrueTime, onTrueTime] = useState(false);
  const [isZoomed, setZoomed] = useState(false);
  const onWindow = (next: TimeSpan) => {
    setZoomed(true);
    store.setState({ window: next });
  };
  const view = {
    onWindow,
    window: isZoomed || isTrueTime ? window : undefined,
    onSeek: (at: number) => seek(store, at),
  };
  const folding = isTrueTime ? undefined : folded;
  return (
    <div className={styles.runs}>
      {[left, right].map((one) => (
        <RunCard key={one.side} store={store} side={one.side}>
          <Scene {...one} />
        </RunCard>
      ))}
      <div className={`${controls.card} ${styles.timelines}`}>
        <FailureBoundary what={strings.runs}>
          <RunPair
            {...{ before: left.simulation, now: right.simulation, cursor: left.cursor, onSeek: view.onSeek }}
            names={{ before: strings.run(RUN_NAMES.left), now: strings.run(RUN_NAMES.right) }}
            upper={(paired) => <StillTimeline {...paired} {...left} {...view} />}
            lower={(paired) => (
              <StillTimeline
                {...paired}
                {...right}
                {...view}
                {...{ folding, onTrueTime }}
                onResetZoom={() => setZoomed(false)}
              />
            )}
          />
        </FailureBoundary>
      </div>
    </div>
  );
}

/** The props that one run's scene and its timeline share. */
function useSide(store: SideBySideStore, side: SideName) {
  const { simulation, cursor } = useSnapshot(store, side);
  const [selection, onSelect] = useState<Selection>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: event ids are invalid in another run
  useEffect(() => onSelect(undefined), [sourceOf(simulation.scenario)]);
  const playhead = useMemo(() => playheadOf(store, (state) => Math.max(state[side].reached, 0)), [store, side]);
  return { side, simulation, cursor, selection, onSelect, playhead, name: strings.timelineOfTheRun(RUN_NAMES[side]) };
}

function Scene({ side, simulation, cursor, ...props }: ReturnType<typeof useSide>) {
  const world = useMemo(() => worldAt(simulation, cursor), [simulation, cursor]);
  const outcome = useTask(isAtEnd(simulation, cursor) && [simulation], () => outcomeAt(simulation, cursor), {
    priority: 'low',
  }).value;
  const moment = useTask([world, outcome], () => momentShownAt(simulation, cursor, outcome)).last?.value;
  const reducedMotion = usePrefersReducedMotion();
  const figure = figureTitles(simulation.protocol).find(({ id }) => isScene(simulation.protocol, id))?.id;
  const name = strings.stageOfTheRun(RUN_NAMES[side]);
  return (
    <>
      <p className={styles.sentence}>{plainText(sentenceParts(simulation, world, moment, figure))}</p>
      <div className={styles.stage}>
        <RunScene {...props} {...{ name, simulation, world, figure, outcome, reducedMotion }} onOpen={noop} />
      </div>
    </>
  );
}

function noop(): void {}
