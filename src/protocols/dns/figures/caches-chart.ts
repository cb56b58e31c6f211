/** What each resolver had in its cache and when, under what the authority said: bars over time. */

import type { RunSoFar, Scene, TrueTime, World, XyElement } from '../../toolkit.ts';
import { pageAt, scanSince, spaced, tiles, timeAxis } from '../../toolkit.ts';
import { AUTHORITY } from '../algorithm/cast.ts';
import { type Edition, type Holding, outdatedAt, scanCaches } from './cache-history.ts';

/** Names drawn at most: the first. */
const MAX_NAMES = 6;
/** Shorter bars than this share of the axis run together. */
const APART = 1 / 250;

export function cachesChart({ at: now }: World, { scenario, trace }: RunSoFar): Scene {
  const page = pageAt(now, scenario.duration);
  const { editions, holdings, given } = scanSince(scanCaches(scenario), trace, 0);
  const resolvers = [...new Set(holdings.map(({ resolver }) => resolver))].sort();
  const names = [...new Set(holdings.map(({ name }) => name))].slice(0, MAX_NAMES);
  const lanes = names.flatMap((name) => [AUTHORITY, ...resolvers].map((process) => ({ process, name })));
  const marks = lanes.flatMap(({ process, name }, y): readonly XyElement[] => {
    if (process === AUTHORITY)
      return visible(editions.get(name) ?? [], page).map(({ from, until, value }) => ({
        bar: [from, until ?? now],
        y,
        label: `${name}: ${value ?? 'none'}`,
        side: 'above',
      }));
    const isOwn = (one: Pick<Holding, 'name' | 'resolver'>) => one.name === name && one.resolver === process;
    const outdated = ({ version }: Holding) => outdatedAt(editions, name, version);
    return [
      ...visible(holdings.filter(isOwn), page, (one) => outdated(one) < one.until).flatMap((one) =>
        held(one, outdated(one), y, now, page.to),
      ),
      {
        dots: given.filter(isOwn).map(({ at }) => [at, y + 0.3]),
        color: 'now',
        label: y === 1 ? 'answer to a client' : undefined,
        side: 'right',
      },
    ];
  });
  const title = holdings.length === 0 ? 'No resolver has cached an answer yet' : 'Records and their cached copies';
  return {
    cards: tiles(trace.lanes),
    plots: [{ x: timeAxis(page.from, page.to), y: { title }, lanes: lanes.map(({ process }) => process), marks }],
  };
}

/** Up to date, then old, then the time that it has left. */
function held(
  { from, until, value }: Holding,
  outdated: TrueTime,
  y: number,
  now: TrueTime,
  edge: TrueTime,
): readonly XyElement[] {
  const end = Math.min(until, now);
  const turn = Math.min(Math.max(outdated, from), end);
  const label = value ?? 'none';
  const marks: XyElement[] = [{ bar: [from, turn], y, color: 'green', label }];
  if (turn < end) marks.push({ bar: [turn, end], y, color: 'fault', label: `old: ${label}` });
  if (until > now) marks.push({ bar: [now, Math.min(until, edge)], y, dashed: true, label: 'TTL left' });
  return marks;
}

/** Of the bars in view: all that are wide enough to be seen, and of the others those that stand apart from their like. */
function visible<Span extends Pick<Edition, 'from' | 'until'>>(
  spans: readonly Span[],
  page: ReturnType<typeof pageAt>,
  isOld?: (span: Span) => boolean,
): readonly Span[] {
  const gap = APART * (page.to - page.from);
  const kindOf = (span: Span) => ((span.until ?? Infinity) - span.from >= gap ? span : isOld?.(span));
  const inView = spans.filter(({ until }) => (until ?? Infinity) > page.from);
  return spaced(inView, ({ from }) => from, gap, kindOf);
}
