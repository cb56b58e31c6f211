/** Applies an author's marks to the moments that the lab has chosen. */

import * as strings from '#strings/moments.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Mark } from '../../core/model/mark.ts';
import { isDiagramMark } from '../../core/model/mark.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { momentOfInstant, routineMoment } from '../moments/moment.ts';
import { type Moment, worded } from '../moments/moment-type.ts';
import type { TimeSpan } from '../view/time-span.ts';
import { type PlacedMark, placedMarks } from './placed-marks.ts';

/** The moment with the marks that hold at its time. Names and lanes hold from their own moment on. */
export function withMarks(run: Simulation, moment: Moment): Moment {
  const isLasting = ({ kind, on }: PlacedMark) =>
    kind === 'name' || ((kind === 'hide' || kind === 'show') && typeof on === 'string');
  const marks = momentMarks(run).filter((one) => one.at === moment.at || (one.at < moment.at && isLasting(one)));
  if (marks.length === 0) return moment;
  const textOf = (kind: Mark['kind']) => marks.findLast((one) => one.kind === kind)?.text;
  return { ...moment, marks, title: textOf('title') ?? moment.title, ownText: textOf('say') };
}

/** Adds the marked moments of a span, and leaves out the skipped ones. The outcome always stays. */
export function* markedMoments(
  run: Simulation,
  chosen: readonly Moment[],
  { from, to }: TimeSpan,
): Pieces<readonly Moment[]> {
  const { at: ownFrom = Infinity } = placedMarks(run).find(({ kind }) => kind === 'only') ?? {};
  const all = chosen.filter(({ at }) => at < ownFrom || at === run.reached);
  for (const mark of stopsOf(run))
    if (mark.at >= from && mark.at <= to && !all.some(({ at }) => at === mark.at))
      all.push((yield* momentOfInstant(run, mark.at)) ?? addedMoment(run, mark));
  return all
    .sort((a, b) => a.at - b.at)
    .map((moment) => withMarks(run, moment))
    .filter(({ at, marks }) => at === run.reached || !marks?.some(({ kind }) => kind === 'skip'));
}

/** Whether the author's marks keep Next from stopping at this time, and so take its rows from the history. */
export function isSkipped(run: Simulation, at: TrueTime): boolean {
  const marks = momentMarks(run);
  if (marks.some((one) => one.kind === 'skip' && one.at === at)) return true;
  return marks.some((one) => one.kind === 'only' && one.at <= at) && !stopsOf(run).some((one) => one.at === at);
}

/** The lab's latest sentence up to `at`, unless the author has added a later moment. */
export function latestMarked(run: Simulation, told: Moment | undefined, at: TrueTime): Moment | undefined {
  const stop = stopsOf(run).findLast((one) => one.at <= at && one.at > (told?.at ?? -1));
  const moment = stop ? addedMoment(run, stop) : told;
  return moment && withMarks(run, moment);
}

/** The user's marks that make their time a moment. */
function stopsOf(run: Simulation): readonly PlacedMark[] {
  return momentMarks(run).filter(({ kind, isOwn }) => isOwn && !['name', 'skip', 'only', 'place'].includes(kind));
}

function addedMoment(run: Simulation, { at, event }: PlacedMark): Moment {
  if (event === undefined)
    return {
      at,
      event,
      process: undefined,
      ...worded(run.protocol.summary),
      title: strings.startTitle,
      weight: 'turn',
    };
  return { ...routineMoment(run, event), focus: { chain: 1 } };
}

function momentMarks(run: Simulation): readonly PlacedMark[] {
  return placedMarks(run).filter((mark) => !isDiagramMark(mark));
}
