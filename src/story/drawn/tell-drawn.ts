/** The verdict on what an author has drawn: on its cuts and bars, or else on its broadcasts. */

import { list } from '#language';
import { quoted } from '#strings/answer.ts';
import * as strings from '#strings/drawn.ts';
import { joined } from '../../core/base/words.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { arrowLabel, laneLabel } from '../marks/diagram-labels.ts';
import { placedMarks } from '../marks/placed-marks.ts';
import { ordersText } from '../orders/tell-orders.ts';
import { type Bar, type JudgedBars, judgeBars } from './bars.ts';
import { type Cut, type Extent, markedCuts, sentBackwards } from './cuts.ts';

/** undefined: there is nothing to judge. */
export function drawnText(run: Simulation, shown?: Extent): string | undefined {
  const cuts = markedCuts(run, shown);
  if (cuts.length === 0 && !placedMarks(run).some(({ kind }) => kind === 'bar'))
    return run.protocol.logicalClock && ordersText(run);
  const bars = judgeBars(run);
  return joined([...cuts.map((_, index) => tellCut(run, cuts, index)), bars && tellBars(run, bars)]) || undefined;
}

export function cutName({ length }: readonly Cut[], index: number): string {
  return length === 1 ? strings.theCut : strings.nthCut(index + 1);
}

export function tellCut(run: Simulation, cuts: readonly Cut[], index: number): string {
  const { trace } = run;
  const [send] = cuts[index] ? sentBackwards(trace, cuts[index]) : [];
  if (send === undefined) return strings.consistent(cutName(cuts, index));
  const [label, from, to] = [
    arrowLabel(run, send),
    nameAt(run, send),
    laneLabel(run, trace.lanes[trace.to(send)] ?? ''),
  ];
  return strings.inconsistent(cutName(cuts, index), to, label ? quoted(label) : strings.aMessage, from);
}

export function tellBars(run: Simulation, judged: JudgedBars): string {
  const named = (bar: Bar | undefined) => (bar ? strings.operationOf(bar.label, nameAt(run, bar.start)) : '');
  if ('unread' in judged) {
    const { label, start } = judged.unread;
    return label === '' ? strings.unlabelled(nameAt(run, start)) : strings.notUnderstood(label);
  }
  const { bars, verdict, initial } = judged;
  if (verdict.verdict === 'undecided') return strings.tooManyBars;
  const assumed = tellInitial(initial);
  if (verdict.verdict === 'holds')
    return joined([
      strings.linearizable(verdict.order.map(({ operation }) => bars[operation]?.label).join('; ')),
      assumed,
    ]);
  const [last, partner] = verdict.conflict.flatMap((index) => bars[index] ?? []).reverse();
  return joined([
    partner ? strings.contradicts(named(last), named(partner)) : strings.unexplained(named(last)),
    assumed,
  ]);
}

export function tellInitial(initial: ReadonlyMap<string, string>): string {
  const values = [...initial].map(([key, value]) => (key === '' ? value : `${key} = ${value}`));
  return values.length > 0 ? strings.startsWith(list(values)) : '';
}

function nameAt(run: Simulation, event: EventId): string {
  return laneLabel(run, run.trace.lanes[run.trace.lane(event)] ?? '');
}
