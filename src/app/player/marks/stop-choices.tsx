/** Chooses the moments at which Next stops. */

import { useState } from 'react';
import * as strings from '#strings/marks.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import { timeText } from '../../../core/base/words.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { placedMarks } from '../../../story/marks/placed-marks.ts';
import { routineMoment } from '../../../story/moments/moment.ts';
import { chapterAt, readChapter, sentencesIn } from '../../../story/moments/moments.ts';
import { withNames } from '../../../story/names.ts';
import { shownMoment } from '../../../tell/moment-at.ts';
import { type Check, CheckList } from './check-list.tsx';
import { setOnlyMarked, setStop } from './mark-actions.ts';

/** Besides the moments, so many other sentences are offered on each side of the playhead. */
const NEARBY = 4;

export function StopChoices({ run, at }: { readonly run: Simulation; readonly at: TrueTime }) {
  const { trace, reached } = run;
  const chapter = atOnce(chapterAt(run, at));
  const stops = chapter.moments.filter((one) => one.at < reached);
  // The list is read once, so that no line moves under the pointer.
  const [offered] = useState(() => {
    const told = atOnce(sentencesIn(run, chapter.from, Math.min(chapter.to, reached - 1)));
    const next = told.findLastIndex((one) => one.at <= at) + 1;
    const skipped = placedMarks(run).flatMap(({ kind, at }) => (kind === 'skip' && atOnce(shownMoment(run, at))) || []);
    const last = trace.countAt(Math.min(at, reached - 1)) - 1;
    const all = [
      last < 0 ? [] : routineMoment(run, last),
      told.slice(Math.max(next - NEARBY, 0), next + NEARBY),
      atOnce(readChapter(run, chapter)).moments.filter((one) => one.at < reached),
      skipped,
      stops,
    ];
    return [...new Map(all.flat().map((one) => [one.at, one])).values()].sort((a, b) => a.at - b.at);
  });
  const checks = offered.map(
    (one): Check => ({
      id: one.at,
      title: `${timeText(one.at)} · ${withNames(run, one.title)}`,
      isOn: stops.some((stop) => stop.at === one.at),
      set: (isOn) => setStop(one, isOn),
    }),
  );
  const isOn = placedMarks(run).some(({ kind }) => kind === 'only');
  const only: Check = { id: 'only', title: strings.onlyMarked, isOn, set: setOnlyMarked };
  return <CheckList legend={strings.nextStopsAt} checks={[only, ...checks]} isColumn />;
}
