/** Lays out a stretch of one or two runs in elastic time: with all exchanges, or with as many as fit. */

import { sum } from 'd3';
import type { Micros, TrueTime } from '../../../core/model/scenario.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import type { ShownClock } from '../../../core/model/trace/logical-clock.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import type { Spacing } from '../../../story/view/spacing.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { usualDelay } from '../../../story/view/usual-delay.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import { clearOfStamps } from './clear-stamps.ts';
import { elasticTime, type Need, widthOf } from './elastic-time.ts';
import type { Exchange } from './exchanges.ts';
import { exchangeNeeds, faultNeeds, momentNeeds } from './needs.ts';
import { type Story, toldExchanges } from './story.ts';

export interface Layout {
  readonly stories: readonly [Story, ...Story[]];
  readonly duration: Micros;
  /** The width of the view, in ems. */
  readonly room: number;
  readonly clock: ShownClock | undefined;
  readonly at: TrueTime;
  readonly spotlight?: Spotlight | undefined;
  /** Extra width reserved at single instants, where only values are drawn. */
  readonly instants: readonly Need[];
  /** Nothing is drawn that begins after this time. */
  readonly end?: TrueTime;
}

export interface Axis {
  readonly spacing: Spacing;
  /** The window. */
  readonly span: TimeSpan;
  /** The window's width when nothing is squeezed or stretched, in ems. */
  readonly room: number;
  /** An exchange that begins in one of these is counted, and not drawn. */
  readonly folded: readonly TimeSpan[];
  /** Spans in which only routine or repeated exchanges begin. */
  readonly idle: readonly TimeSpan[];
  /** The moments that were given space on the axis. */
  readonly moments: readonly Moment[];
  readonly end: TrueTime;
}

/** Limits for a folded axis: the moments and other exchanges that are tried for unfolding, and the messages drawn. */
const MAX = { moments: 16, others: 12, sends: 300 } as const;
/** The share of a folded view that its faults may take. */
const FAULT_SHARE = 0.3;

/** Lays out `cover`, of which `span` is in view. */
export function openAxis(layout: Layout, cover: TimeSpan, span: TimeSpan): Axis {
  const needs = layout.stories.flatMap((story, index) => {
    const told = [...momentsIn(story, cover).map(story.spotlightOf), ...(index === 0 ? ownSpotlight(layout) : [])];
    const drawn = new Set([...newsIn(story, cover), ...told.flatMap((one) => toldExchanges(story, one))]);
    return [...needsOf(layout, story, [...drawn], told), ...faultNeeds(story.run, cover, Infinity)];
  });
  const moments = layout.stories.flatMap((story) => momentsIn(story, cover));
  const axisWith = (tried: readonly Need[]) => axisFrom(layout, { cover, span, needs: tried, folded: [], moments });
  const isWhole = cover.from === 0 && cover.to >= layout.duration;
  return axisWith(
    isWhole ? clearOfStamps(layout.stories[0], needs, layout.room, (tried) => axisWith(tried).spacing) : needs,
  );
}

/**
 * Unfolds the sentence's exchanges. Then unfolds others that still fit in `budget`, the nearest and most important
 * first.
 */
export function foldedAxis(layout: Layout, span: TimeSpan, budget: number): Axis {
  const { stories, at } = layout;
  const [first] = stories;
  const news = stories.flatMap((story) => newsIn(story, span)).sort((a, b) => a.from - b.from);
  const faults = stories.flatMap(({ run }) => faultNeeds(run, span, FAULT_SHARE * budget));
  const axisWith = (opened: readonly Opening[]) => {
    const starts = new Set(opened.flatMap(({ exchanges }) => exchanges.map(({ from }) => from)));
    const parts = stories.map((story) => ({
      story,
      drawn: [...starts].flatMap((from) =>
        story.exchanges.during({ from, to: from }).filter((one) => one.from === from),
      ),
      told: opened.flatMap((one) => (one.story === story ? (one.spotlight ?? []) : [])),
    }));
    const drawn = parts.flatMap((part) => part.drawn);
    const needs = [...faults, ...parts.flatMap((part) => needsOf(layout, part.story, part.drawn, part.told))];
    const moments = parts.flatMap(({ told }) => told.map(({ moment }) => moment));
    const axis = axisFrom(layout, { cover: span, span, needs, folded: foldsOf(news, drawn, span), moments });
    return { opened, axis, fits: axis.room <= budget && sum(drawn, ({ sends }) => sends.length) <= MAX.sends };
  };
  const ofMoment = (story: Story, spotlight: Spotlight) => ({
    story,
    spotlight,
    exchanges: toldExchanges(story, spotlight),
  });
  const nearest = nearestTo(at, news, MAX.others).map((exchange) => ({ story: first, exchanges: [exchange] }));
  const moments = stories
    .flatMap((story) => momentsIn(story, span).map((moment) => ({ story, moment })))
    .filter(({ moment }) => moment.event !== undefined && moment.at !== layout.spotlight?.moment.at)
    .sort(
      (a, b) =>
        Number(isKey(b.moment)) - Number(isKey(a.moment)) || Math.abs(a.moment.at - at) - Math.abs(b.moment.at - at),
    )
    .slice(0, MAX.moments)
    .map(({ story, moment }) => ofMoment(story, story.spotlightOf(moment)));
  const isAtEvent = layout.stories.length > 1 || layout.spotlight?.moment.event !== undefined;
  const hit = nearestTo(at, hitExchanges(first, news), MAX.others).map((one) => ({ story: first, exchanges: [one] }));
  const wanted = [...nearest.slice(0, Number(isAtEvent)), ...hit, ...moments, ...nearest.slice(Number(isAtEvent))];
  return wanted.reduce<ReturnType<typeof axisWith>>(
    (best, opening) => {
      const tried = axisWith([...best.opened, opening]);
      return tried.fits ? tried : best;
    },
    axisWith(layout.spotlight ? [ofMoment(first, layout.spotlight)] : []),
  ).axis;
}

/** The exchanges with a message that a fault drops, delays or duplicates. */
function hitExchanges({ run }: Story, news: readonly Exchange[]): readonly Exchange[] {
  const named = run.scenario.faults
    .slice(-MAX.others)
    .flatMap((one) => ('message' in one ? (findSend(run.trace, one.message) ?? []) : []));
  return named.length === 0 ? [] : news.filter(({ sends }) => named.some((send) => sends.includes(send)));
}

/** Exchanges that are drawn together, or not at all. */
interface Opening {
  readonly story: Story;
  readonly exchanges: readonly Exchange[];
  readonly spotlight?: Spotlight;
}

/** A fold reaches from the end of the drawn exchanges before it to the beginning of the next. */
function foldsOf(news: readonly Exchange[], drawn: readonly Exchange[], span: TimeSpan): readonly TimeSpan[] {
  const folds: TimeSpan[] = [];
  let next = 0;
  let free = Math.min(span.from, news[0]?.from ?? 0);
  for (const { from, to } of [...drawn.toSorted((a, b) => a.from - b.from), { from: Infinity, to: Infinity }]) {
    const first = news[next];
    if (first && first.from < from) folds.push({ from: Math.min(free, first.from), to: Math.min(from, span.to + 1) });
    while ((news[next]?.from ?? Number.NaN) <= from) next += 1;
    // Add half a microsecond, so that an exchange of zero length is not inside the fold that follows it.
    free = Math.max(free, to, from + 0.5);
  }
  return folds;
}

function nearestTo(at: TrueTime, news: readonly Exchange[], count: number): readonly Exchange[] {
  const next = news.findLastIndex(({ from }) => from <= at) + 1;
  const distance = ({ from, to }: Exchange) => Math.max(from - at, at - to, 0);
  const near = news.slice(Math.max(next - count, 0), next + count);
  return near.sort((a, b) => distance(a) - distance(b)).slice(0, count);
}

function axisFrom(
  { stories: [{ run }], duration, instants, end = Infinity }: Layout,
  { cover, needs, ...axis }: Pick<Axis, 'span' | 'folded' | 'moments'> & { cover: TimeSpan; needs: readonly Need[] },
): Axis {
  const hop = usualDelay(run.scenario);
  const inside = axis.folded.map(({ from, to }) => ({ from: Math.max(from, cover.from), to: Math.min(to, cover.to) }));
  const { spacing, idle } = elasticTime(cover, [...needs, ...instants], inside, { hop, duration });
  return { ...axis, spacing, idle, end, room: widthOf(spacing, axis.span) };
}

function needsOf({ clock }: Layout, { run }: Story, drawn: readonly Exchange[], told: readonly Spotlight[]): Need[] {
  return [...exchangeNeeds(run, drawn, clock), ...told.flatMap((one) => momentNeeds(run, one))];
}

/**
 * The current spotlight is added separately, because that of a repeat or an effect's path is not among the story's
 * moments.
 */
function ownSpotlight({ spotlight }: Layout): readonly Spotlight[] {
  return spotlight ? [spotlight] : [];
}

function newsIn({ exchanges }: Story, span: TimeSpan): readonly Exchange[] {
  return exchanges.during(span).filter(({ news }) => news > 0);
}

function momentsIn({ moments }: Story, { from, to }: TimeSpan): readonly Moment[] {
  return moments.filter(({ at }) => at >= from && at <= to);
}

function isKey({ weight }: Moment): boolean {
  return weight === 'key' || weight === 'harm';
}
