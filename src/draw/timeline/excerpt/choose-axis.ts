/**
 * Chooses the timeline's axis: the window, and the exchanges that fold because the window has no room for them.
 * All widths are in ems.
 */

import { sum } from 'd3';
import { countWhile } from '../../../core/base/count-while.ts';
import { clamp } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { ClockKind } from '../../../core/model/trace/logical-clock.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import { timeBeside, widthOf } from './elastic-time.ts';
import type { Exchange } from './exchanges.ts';
import { type Axis, foldedAxis, type Layout, openAxis } from './lay-out.ts';
import { cardsWidth, INSTANT } from './needs.ts';
import { type Story, toldEvents, toldExchanges } from './story.ts';

export interface AxisOptions {
  /** The width of the lane area. */
  readonly room: number;
  readonly clock: ClockKind | undefined;
  /** The playhead, or the time at which two runs diverge. */
  readonly at: TrueTime;
  /** The moment whose causes stay in view. */
  readonly spotlight?: Spotlight | undefined;
  /** Defaults to a window that follows `at`. */
  readonly window?: TimeSpan | undefined;
  /** A picture that stands alone ends with its moment. */
  readonly standsAlone?: boolean | undefined;
  /** A file cannot be scrolled, so it has the end of a slow message too. On the page that would crowd out the past. */
  readonly isFile?: boolean | undefined;
}

/** A narrower view, as on a phone, shows as much as this one, more densely. */
const LEAST_ROOM = 34;
/** Before anything folds, the view holds up to this much more than its room: by itself, at the outcome, and when the user zooms out. */
const SQUEEZE = { own: 1.3, outcome: 1.5, chosen: 1.9 } as const;
/** The share of the width after the playhead: at a moment, while the run plays on, and at most. */
const AFTER = { moment: 0.22, playing: 0.32, most: 0.55 } as const;
/** The room beside the first cause or last effect, after a picture's last timestamp, and for the values at the end of a run. */
const MARGIN = { cause: 1.5, stamp: 3, end: 9 } as const;
/** In a picture that stands alone, what the sentence does not need may fill these shares of the width. */
const LONE = { earlier: 0.6, folded: 0.8 } as const;
/** How many messages and events are laid out on each side of the window: at first, and at most. */
const NEIGHBOURS = { first: 80, most: 640 } as const;

/** Two runs that are compared share one axis. */
export function chooseAxis(stories: readonly [Story, ...Story[]], options: AxisOptions): Axis {
  const { window, standsAlone, at } = options;
  const isOutcome = options.spotlight?.moment.event === undefined && !options.spotlight?.steps && at > 0;
  // An outcome is about the whole run, and has no causes to keep in view once it has passed.
  const isAtOutcome = isOutcome && options.spotlight?.moment.at === at;
  const isSeen = !window || (options.spotlight && touches(options.spotlight.span, window));
  const spotlight = isSeen && (isAtOutcome || !isOutcome) ? options.spotlight : undefined;
  const room = Math.max(options.room, LEAST_ROOM);
  const duration = Math.max(...stories.map(({ run }) => run.scenario.duration));
  const layout: Layout = { ...options, spotlight, stories, duration, room, instants: [] };
  if (window) return axisOf(layout, window, room * SQUEEZE.chosen);
  const [{ span: chapter, run }] = stories;
  if (stories.length > 1 || isAtOutcome) {
    const span = { from: chapter.from, to: chapter.to < run.reached ? chapter.to : duration };
    return axisOf(withEnd(layout, span.to), span, room * (standsAlone ? 1 : SQUEEZE.outcome));
  }
  if (standsAlone && spotlight) return loneAxis(layout, spotlight);
  const whole = { from: 0, to: duration };
  const isShort = sizeOf(stories[0].exchanges.all, NEIGHBOURS.most) < NEIGHBOURS.most;
  const short = isShort ? openAxis(withEnd(layout, duration), whole, whole) : undefined;
  return short && short.room <= room * SQUEEZE.own ? short : followingAxis(layout);
}

function touches(a: TimeSpan, b: TimeSpan): boolean {
  return a.from <= b.to && b.from <= a.to;
}

/** The outcome's values stand before the end. */
function withEnd(layout: Layout, to: TrueTime): Layout {
  const { exchanges } = layout.stories[0];
  const last = exchanges.all.findLast(({ news, from }) => news > 0 && from < to)?.to ?? 0;
  return layout.clock
    ? layout
    : { ...layout, instants: [{ from: Math.min(last, to - INSTANT), to, room: MARGIN.end }] };
}

/** Without folds it may be as wide as `budget`, and with folds as `folded`. */
function axisOf(layout: Layout, span: TimeSpan, budget: number, folded = budget): Axis {
  const size = sum(layout.stories, ({ exchanges }) => sizeOf(exchanges.during(span), NEIGHBOURS.most));
  const open = size < NEIGHBOURS.most ? openAxis(layout, coverOf(layout, span, NEIGHBOURS.first), span) : undefined;
  return open && open.room <= budget ? open : foldedAxis(layout, span, folded);
}

function followingAxis(layout: Layout): Axis {
  const { at, room, spotlight } = layout;
  const cards = spotlight && !layout.clock ? cardsWidth(spotlight) : 0;
  const near = axisAround(layout, at);
  const lit = spotlight ? widthOf(near.spacing, { from: at, to: Math.max(spotlight.span.to, at) }) : 0;
  const after = spotlight ? clamp(Math.max(lit + 2, cards) / room, AFTER.moment, AFTER.most) : AFTER.playing;
  const past = { from: timeBeside(near.spacing, at, (after - 1) * room), to: at };
  const cause = spotlight ? firstCause(layout, spotlight) : at;
  const effect = spotlight && layout.isFile ? timeBeside(near.spacing, spotlight.span.to, MARGIN.cause) : at;
  const plain = withSpan(near, past.from, timeBeside(near.spacing, past.from, room));
  const hasCause = cause >= timeBeside(near.spacing, past.from, MARGIN.cause) || past.from === 0;
  if (hasCause && effect <= plain.span.to) return plain;
  const to = Math.max(timeBeside(near.spacing, at, after * room), effect);
  const axis = axisOf(layout, { from: cause, to }, room * SQUEEZE.own);
  return withSpan(axis, timeBeside(axis.spacing, cause, -MARGIN.cause), to);
}

/** It begins with its first cause, or with an earlier exchange if there is room to spare. */
function loneAxis(given: Layout, spotlight: Spotlight): Axis {
  const { room, clock, stories } = given;
  const { run, exchanges } = stories[0];
  const last = Math.min(spotlight.span.to, run.reached);
  const to = last + INSTANT;
  const instants = [
    { from: spotlight.moment.at, to, room: clock ? 0 : cardsWidth(spotlight) },
    { from: last, to, room: clock ? MARGIN.stamp : MARGIN.cause },
  ];
  const layout = { ...given, end: last, instants };
  const near = axisAround(layout, last);
  const within = (share: number) => timeBeside(near.spacing, to, -share * room);
  const edge = within(clock ? 1 : LONE.earlier);
  const earlier = exchanges
    .during({ from: edge, to: last })
    .find(({ news, sends, from }) => news > 0 && from >= edge && sends.length > 0);
  const cause = firstCause(layout, spotlight);
  // The sentence's exchanges are whole, unless that alone would make others fold.
  const earliest = cause < within(SQUEEZE.own) ? 0 : within(SQUEEZE.own);
  const from = Math.min(
    cause,
    ...spotlight.crashes.map((id) => run.trace.at(id)),
    ...toldExchanges(stories[0], spotlight).flatMap((one) => (one.from >= earliest ? one.from : [])),
    earlier?.from ?? edge,
    edge === 0 && clock ? 0 : last,
  );
  const axis = axisOf(layout, { from, to }, room * SQUEEZE.own, room * LONE.folded);
  return withSpan(axis, timeBeside(axis.spacing, from, -MARGIN.cause), to);
}

function firstCause({ stories: [{ run }] }: Layout, spotlight: Spotlight): TrueTime {
  const { span, wait, silences, about } = spotlight;
  const crashes = spotlight.crashes.filter((id) => about.processes.includes(run.trace.lanes[run.trace.lane(id)] ?? ''));
  const events = [...toldEvents(spotlight), ...crashes].map((event) => run.trace.at(event));
  return Math.min(span.from, wait?.from ?? Infinity, ...silences.map(({ since }) => since), ...events);
}

/** An axis without folds, laid out for a view's width on both sides of `at`. */
function axisAround(layout: Layout, at: TrueTime, neighbours: number = NEIGHBOURS.first): Axis {
  const cover = coverOf(layout, { from: at, to: at }, neighbours);
  const axis = openAxis(layout, cover, cover);
  const isShort =
    (cover.from > 0 && widthOf(axis.spacing, { from: cover.from, to: at }) < 1.2 * layout.room) ||
    (cover.to < layout.duration && widthOf(axis.spacing, { from: at, to: cover.to }) < layout.room);
  return isShort && neighbours < NEIGHBOURS.most ? axisAround(layout, at, 2 * neighbours) : axis;
}

/** `span`, and on each side the time of so many messages and events. */
function coverOf({ stories, duration }: Layout, span: TimeSpan, neighbours: number): TimeSpan {
  const { all } = stories[0].exchanges;
  const reach = (start: number, step: 1 | -1) => {
    let size = 0;
    for (let index = start, one = all[index]; one; index += step, one = all[index]) {
      size += newsSize(one);
      if (size > neighbours) return one.from;
    }
    return undefined;
  };
  return {
    from: reach(countWhile(all, ({ from }) => from < span.from) - 1, -1) ?? 0,
    to: Math.max(
      reach(
        countWhile(all, ({ from }) => from <= span.to),
        1,
      ) ?? duration,
      span.to + INSTANT,
    ),
  };
}

/** The messages and events that would be drawn, counted up to `most`. */
function sizeOf(exchanges: readonly Exchange[], most: number): number {
  let size = 0;
  for (const exchange of exchanges) {
    size += newsSize(exchange);
    if (size >= most) break;
  }
  return size;
}

function newsSize({ news, sends, events }: Exchange): number {
  return news > 0 ? sends.length + events.length : 0;
}

function withSpan(axis: Axis, from: TrueTime, to: TrueTime): Axis {
  return { ...axis, span: { from, to }, room: widthOf(axis.spacing, { from, to }) };
}
