/** The fault map in the player. After a press the new run plays above the map, or in its place if room is short. */

import { type ReactNode, useCallback, useEffect, useLayoutEffect, useRef } from 'react';
import * as strings from '#strings/map.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { mapSentence } from '../../../draw/map/draw-map.ts';
import { plainText } from '../../../draw/sentence.ts';
import { withFault } from '../../../story/map/fault-map.ts';
import type { MapFault } from '../../../story/map/map-figure.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { Button } from '../../base/controls/button.tsx';
import { playhead, session, useSession } from '../../document/session/session.ts';
import { useWholeRun } from '../../document/session/use-whole-run.ts';
import { titleOf } from '../offers/fault-title.ts';
import { OverviewSentence } from '../picture/overview-sentence.tsx';
import { stopWatching, useIsWatching, useWatched } from '../picture/watching.ts';
import styles from './map.module.css';
import { MapWords, ToldMap } from './told-map.tsx';
import { type RunMap, useFaultMap } from './use-fault-map.ts';

/** A figure and a map need this much, px. */
const ROOM_FOR_BOTH = { width: 620, height: 560 };

interface PlayerMapProps {
  readonly fault: MapFault;
  /** The run's figure, or its sentence. */
  readonly children: ReactNode;
}

export function PlayerMap({ fault, children }: PlayerMapProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(box) ?? {};
  const isWatching = useIsWatching();
  const hasMap = !isWatching || (width >= ROOM_FOR_BOTH.width && height >= ROOM_FOR_BOTH.height);
  const shown = useSessionMap(fault, hasMap);
  useLayoutEffect(() => useWatched.setState({ hidesMap: !hasMap }), [hasMap]);
  useEffect(() => {
    // The map does not tell the run, so its moments would pass unseen.
    session.stop();
    return stopWatching;
  }, []);
  // What was pressed goes away, and the keyboard must not lose its place.
  const keepFocus = useCallback(() => box.current?.focus({ preventScroll: true }), []);
  const onPress = useCallback(
    (pressed: Fault) => {
      keepFocus();
      play(pressed);
    },
    [keepFocus],
  );
  const button = (title: string, act: () => void) => (
    <Button onClickCapture={keepFocus} onClick={act}>
      {title}
    </Button>
  );
  return (
    <div ref={box} className={styles.player} tabIndex={-1}>
      {isWatching && <div className={styles.run}>{children}</div>}
      {isWatching && (
        <div className={styles.buttons}>
          {button(strings.takeBack, takeBack)}
          {button(hasMap ? strings.onlyTheMap : strings.secondFault, stopWatching)}
        </div>
      )}
      {hasMap && <ToldMap shown={shown} hasSentence={isWatching} playhead={playhead} onPress={onPress} />}
    </div>
  );
}

function useSessionMap(fault: MapFault, isShown: boolean): RunMap | undefined {
  const run = useWholeRun();
  const chapterStart = useSession(({ chapter }) => chapter?.from);
  return useFaultMap(isShown ? run : undefined, fault, chapterStart);
}

/** The run keeps its duration, so it is the very run that the map has tried. */
function play(fault: Fault): void {
  const { simulation, opening } = session.getState();
  session.edit((scenario) => withFault(scenario, fault), titleOf(simulation, fault), { isExact: true });
  useWatched.setState({ pressed: { opening, index: simulation.scenario.faults.length } });
  session.seek(fault.at);
  session.start();
}

function takeBack(): void {
  session.stop();
  session.undo();
}

/** The map's sentence, or `children` while a run is watched. */
export function MapHeading({ fault, children }: PlayerMapProps) {
  const isWatching = useIsWatching();
  const shown = useSessionMap(fault, !isWatching);
  if (isWatching) return children;
  return (
    <OverviewSentence text={shown ? plainText(mapSentence(shown.run, shown.map)) : ''} testId="map-sentence">
      {shown && <MapWords {...shown} />}
    </OverviewSentence>
  );
}
