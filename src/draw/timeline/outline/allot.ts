/** Shares out the width of the timeline among the spans of time that need it. All widths are in ems. */

import { cumsum, pairs, sum } from 'd3';
import type { Micros } from '../../../core/model/scenario.ts';
import { type Spacing, spacingOf } from '../../../story/view/spacing.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';

/** A span needs this much room. An instant needs it up to the next knot, and at the very end before itself. */
export interface Need extends TimeSpan {
  readonly room: number;
  /** A message travels, so the span is not folded. */
  readonly isBusy?: boolean;
  /** It belongs to the current moment, which is squeezed last. */
  readonly isCurrent?: boolean;
  /** It is no reason for a picture to begin earlier. */
  readonly isBackground?: boolean;
}

/** The time between two neighbouring knots. */
export interface Gap extends TimeSpan {
  room: number;
  isBusy: boolean;
  isCurrent: boolean;
  /** It holds values, or is faded, so it has no use for spare room. */
  isRigid?: boolean;
}

/** Even the closest events keep their order visibly. */
const LEAST = 0.12;
/** The share of the width that the rest of the run keeps, however much the current moment needs. */
const CONTEXT = 0.22;

/** Cuts `span` at the ends of all needs, and widens the gaps until each need is met. */
export function allot(
  span: TimeSpan,
  needs: readonly Need[],
  idleRoom: (gap: TimeSpan) => number,
  busyRoom?: typeof idleRoom,
): readonly Gap[] {
  const inside = needs
    .filter(({ from, to }) => to >= span.from && from <= span.to)
    .map((need) => ({ ...need, from: Math.max(need.from, span.from), to: Math.min(need.to, span.to) }));
  const knots = [...new Set([span, ...inside].flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  const indices = new Map(knots.map((at, index) => [at, index]));
  const gaps = pairs(knots, (from, to): Gap => ({ from, to, room: LEAST, isBusy: false, isCurrent: false }));
  const claims = inside.map((need) => {
    const first = Math.min(indices.get(need.from) ?? 0, gaps.length - 1);
    return { need, own: gaps.slice(first, Math.max(indices.get(need.to) ?? 0, first + 1)) };
  });
  for (const { need, own } of claims) for (const gap of own) gap.isBusy ||= need.isBusy === true;
  for (const gap of gaps) gap.room = gap.isBusy ? LEAST + (busyRoom?.(gap) ?? 0) : idleRoom(gap);
  // Short spans come first, because their room also serves the longer ones around them.
  for (const { need, own } of claims.sort((a, b) => a.own.length - b.own.length)) {
    const lack = need.room - totalRoom(own);
    for (const gap of lack > 0 ? own : []) {
      gap.room += lack / own.length;
      gap.isCurrent ||= need.isCurrent === true;
      gap.isRigid ||= need.isCurrent === true && need.from === need.to && !gap.isBusy;
    }
  }
  return gaps;
}

export function totalRoom(gaps: readonly Gap[]): number {
  return sum(gaps, ({ room }) => room);
}

/** The places of the gaps together. It lets the narrowest view be a millionth of them. */
const LENGTH = 1e9;

/** The axis of a whole run in which `gaps` have `room`. The time before and after them is at their mean scale. */
export function spacingFor(gaps: readonly Gap[], room: number, duration: Micros): Spacing {
  const current = totalRoom(gaps.filter(({ isCurrent }) => isCurrent));
  const rest = totalRoom(gaps) - current;
  const squeeze = Math.min(Math.max(room - current, (current * CONTEXT) / (1 - CONTEXT)) / (rest || 1), 1);

  // Narrow gaps gain most from spare room.
  const pullOf = (gap: Gap) => (gap.isRigid ? 0 : Math.sqrt(gap.room));
  const spare = Math.max(room - current - rest, 0) / (sum(gaps, pullOf) || 1);
  const widthOf = (gap: Gap) => gap.room * (gap.isCurrent ? 1 : squeeze) + spare * pullOf(gap);
  const unit = LENGTH / sum(gaps, widthOf);
  const from = gaps[0]?.from ?? 0;
  const to = gaps.at(-1)?.to ?? duration;
  const steps = [
    { to: from, width: (LENGTH * from) / (to - from) },
    ...gaps.map((gap) => ({ to: gap.to, width: widthOf(gap) * unit })),
    { to: duration, width: (LENGTH * (duration - to)) / (to - from) },
  ].filter(({ width }) => width > 0);
  return spacingOf([0, ...steps.map((step) => step.to)], [0, ...cumsum(steps, ({ width }) => width)]);
}
