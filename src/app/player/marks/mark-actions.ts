/** Changes the marks of the moment at the playhead. */

import * as strings from '#strings/marks.ts';
import { atOnce } from '../../../core/base/at-once.ts';
import type { Mark } from '../../../core/model/mark.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { editMarks } from '../../../store/mark-edits.ts';
import { momentQuery, targetQuery } from '../../../story/marks/mark-query.ts';
import {
  findTarget,
  MARKED_EVENTS,
  type MarkTarget,
  type PlacedMark,
  placedMarks,
} from '../../../story/marks/placed-marks.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { shownMoment } from '../../../tell/moment-at.ts';
import { session } from '../../document/session/session.ts';

/** undefined: the start of the run, before its first sentence. */
export type MarkedMoment = Pick<Moment, 'at' | 'event'> | undefined;

interface NewMark extends Pick<Mark, 'kind' | 'text' | 'view'> {
  readonly on?: MarkTarget | undefined;
}

const currentRun = () => session.getState().simulation;

export function currentMoment(): Moment | undefined {
  return atOnce(shownMoment(currentRun(), session.getState().cursor));
}

/** The user's own marks of a moment. */
export function ownMarks(run: Simulation, moment: MarkedMoment): readonly PlacedMark[] {
  return placedMarks(run).filter(({ at, isOwn }) => at === (moment?.at ?? 0) && isOwn);
}

/** `added` takes the place of the moment's marks that `replaces` selects. */
export function setMarks(
  moment: MarkedMoment,
  added: readonly NewMark[],
  replaces: (old: PlacedMark) => boolean = () => false,
): void {
  const run = currentRun();
  if ((moment?.event ?? 0) >= MARKED_EVENTS) return session.tell(strings.tooLate(MARKED_EVENTS));
  const removed = ownMarks(run, moment)
    .filter(replaces)
    .map(({ written }) => written);
  editMarks(
    session,
    strings.changeMarks,
    removed,
    added.map((mark) => withQueries(run, moment, mark)),
  );
}

function withQueries(run: Simulation, moment: MarkedMoment, { on, ...mark }: NewMark): Mark {
  return { ...mark, at: momentQuery(run, moment), ...(on !== undefined && { on: targetQuery(run, on) }) };
}

/** An empty text brings the lab's own back. */
export function setWords(moment: MarkedMoment, kind: 'say' | 'title', text: string): void {
  setMarks(moment, text === '' ? [] : [{ kind, text }], (old) => old.kind === kind);
}

export function nameEvent(event: EventId, text: string): void {
  const moment = { at: currentRun().trace.at(event), event };
  setMarks(moment, [{ kind: 'name', text }], (old) => old.kind === 'name' && old.event === event);
}

export function setShown(moment: MarkedMoment, targets: readonly MarkTarget[], isShown: boolean): void {
  const marks = targets.map((on): NewMark => ({ kind: isShown ? 'show' : 'hide', on }));
  setMarks(moment, marks, ({ kind, on }) => (kind === 'hide' || kind === 'show') && targets.some((one) => one === on));
}

/** Whether Next stops at the moment. */
export function setStop(moment: MarkedMoment, isStop: boolean): void {
  setMarks(moment, [{ kind: isStop ? 'stop' : 'skip' }], ({ kind }) => kind === 'skip' || kind === 'stop');
}

/** Whether Next stops only at marked moments. */
export function setOnlyMarked(isOn: boolean): void {
  const old = currentRun().scenario.marks?.filter(({ kind }) => kind === 'only') ?? [];
  editMarks(session, strings.changeMarks, old, isOn ? [{ kind: 'only', at: 'start' }] : []);
}

/** Without `changed`, it deletes the mark. */
export function replaceMark(mark: Mark, changed?: Mark): void {
  editMarks(session, strings.changeMarks, [mark], changed && [changed]);
}

/** Ties a lost mark to a moment. If its target is gone too, it goes to the moment's process. */
export function moveMark(mark: Mark, moment: Moment | undefined): void {
  const run = currentRun();
  const target = mark.on && findTarget(run, mark.on);
  const isThere = typeof target === 'number' ? run.trace.at(target) <= (moment?.at ?? 0) : target !== undefined;
  const on = isThere ? target : (moment?.process ?? run.trace.lanes[0]);
  replaceMark(mark, withQueries(run, moment, { ...mark, on: mark.on && on }));
}
