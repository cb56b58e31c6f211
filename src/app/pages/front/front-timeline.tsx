/** A small timeline under the front page's figure: terms, roles and the messages of the current moment. */

import { useMemo, useRef } from 'react';
import * as strings from '#strings/timeline.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import type { Size } from '../../../core/base/geometry.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { initialOccupied } from '../../../draw/scene/elements/labels.ts';
import { text } from '../../../draw/shapes.ts';
import { FONTS } from '../../../draw/text.ts';
import { layoutRows, smallFont } from '../../../draw/timeline/axes/rows.ts';
import { shown, timeScale, xOf } from '../../../draw/timeline/axes/scale.ts';
import { barriersOf } from '../../../draw/timeline/faults/barriers.ts';
import { drawClockFaults } from '../../../draw/timeline/faults/clock-faults.ts';
import { drawLanes } from '../../../draw/timeline/lanes/draw-lanes.ts';
import { drawBand, stretchesIn } from '../../../draw/timeline/lanes/epochs.ts';
import { laneOptions } from '../../../draw/timeline/lanes/lane-options.ts';
import { laneSpansOf } from '../../../draw/timeline/lanes/lane-spans.ts';
import { drawRibbonWords } from '../../../draw/timeline/lanes/ribbons.ts';
import { flightsIn } from '../../../draw/timeline/messages/flights.ts';
import { allot, spacingFor } from '../../../draw/timeline/outline/allot.ts';
import { tonesOf } from '../../../draw/timeline/tones.ts';
import { chapterOf } from '../../../store/chapter.ts';
import { focusOf } from '../../../story/moments/focus.ts';
import type { Chapter } from '../../../story/moments/moments.ts';
import { drawn } from '../../../views/shapes.tsx';
import { useMotion } from '../../../views/ui/motion.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { playhead, useCursor, useSession, useSimulation } from '../../document/session/session.ts';
import styles from './front-player.module.css';

/** The width of the names, px. */
const NAMES = 24;
/** It begins this long before the last crash, so that the old leader is in view, µs. */
const LEAD = 600_000;
/** In ems. Its arrows have no words, so it does without the code of a full outline. */
const ROOM = { message: 2.5, stretch: 7, idle: 1 } as const;

export function FrontTimeline() {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const run = useSimulation();
  const chapter = useSession((state) => chapterOf(run, state.chapter));
  const fresh = useMemo(() => size && chapter && pictureOf(run, chapter, size), [run, chapter, size]);
  // After an edit the old picture stays until the new moments are known.
  const last = useRef(fresh);
  const picture = fresh ?? last.current;
  last.current = picture;
  const cursor = useCursor();
  const current = picture?.moments.findLastIndex(({ at }) => at <= cursor) ?? -1;
  const lanes = useMemo(() => picture?.lanesAt(current), [picture, current]);
  const needle = useMotion<HTMLDivElement>(playhead, (mark, at) => {
    if (picture) mark.style.transform = `translateX(${NAMES + xOf(picture.scale, at)}px)`;
  });
  return (
    <div ref={box} className={styles.lanes} role="img" aria-label={strings.timeline}>
      {picture && (
        <>
          <svg width="100%" height="100%" aria-hidden="true">
            {picture.names}
            <svg x={NAMES} aria-hidden="true">
              {lanes}
              {picture.words}
            </svg>
          </svg>
          <div ref={needle} className={styles.future} />
        </>
      )}
    </div>
  );
}

function pictureOf(run: Simulation, chapter: Chapter, { width, height }: Size) {
  const { trace, protocol, scenario, reached } = run;
  const options = { ...laneOptions(trace, protocol, scenario.faults, []), least: 1, wordSize: 12 };
  const rows = layoutRows(trace.lanes.length, trace.serverCount, height, options);
  const span = { from: Math.max(chapter.from - LEAD, 0), to: chapter.to };
  const told = { trace, protocol, named: run, spans: laneSpansOf(trace) };
  const sends = chapter.moments.map((moment) =>
    focusOf(run, moment).messages.flatMap(({ send, weight }) => (weight === 'sibling' ? [] : send)),
  );
  const flights = flightsIn(run, span, Infinity, (send) => sends.some((own) => own.includes(send))) ?? [];
  const needs = [
    ...flights.map(({ send, end }) => ({
      from: trace.at(send),
      to: trace.at(Math.max(send, end)),
      room: ROOM.message,
      isBusy: true,
    })),
    ...stretchesIn(told, span).map(({ from, to }) => ({ from, to, room: ROOM.stretch })),
  ];
  const spacing = spacingFor(
    allot(span, needs, () => ROOM.idle),
    width / rows.wordSize,
    scenario.duration,
  );
  const scale = timeScale(span, width - NAMES, false, spacing);
  const plane = { ...told, reached, rows, scale, faults: scenario.faults, tones: tonesOf(protocol) };
  const lanesAt = (moment: number) => {
    const own = flights.filter(({ send }) => sends[moment]?.includes(send));
    return drawn(
      atOnce(drawLanes({ ...plane, ...scale, window: shown(scale), flights: own, dense: false, isTold: true })).shapes,
    );
  };
  const taken = initialOccupied({ x: 0, y: 0, width: scale.width, height }, []);
  const walls = barriersOf(plane, () => '').flatMap(({ shapes }) => shapes);
  const font = smallFont(rows, FONTS.strong);
  return {
    scale,
    names: drawn(rows.rows.map(({ lane, y }) => text(trace.lanes[lane] ?? '', { x: 0, y }, font, 'ink'))),
    moments: chapter.moments,
    lanesAt,
    words: drawn([...walls, ...drawBand(plane), ...drawClockFaults(plane, taken), ...drawRibbonWords(plane, taken)]),
  };
}
