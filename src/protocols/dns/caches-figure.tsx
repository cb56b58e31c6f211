/** What each resolver had in its cache and when, under what the authority said: bars over time. */

import type { TrueTime } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, TimeToX } from '../../views/figure/parts.ts';
import {
  Empty,
  Panel,
  pageAt,
  Reading,
  spaced,
  swatch,
  TICKS,
  TimeStrip,
  timeToX,
  useScan,
} from '../../views/figure/parts.ts';
import { type CacheHistory, type Edition, type Holding, outdatedAt, scanCaches } from './cache-history.ts';
import styles from './caches-figure.module.css';
import { AUTHORITY } from './cast.ts';

/** Room for the names, the height of a bar and the least of its row, px. */
const NAMES = 118;
const BAR = 20;
const ROW = 34;
/** Names drawn at most: the first. */
const MOST = 6;

const LEGEND = [
  swatch('as the authority says', marks.good),
  swatch('old', marks.wrong),
  swatch('answer to a client', styles.given, 'dot'),
];

export function Caches({ world, trace, scenario, onSeek }: FigureProps) {
  const page = pageAt(world.at, scenario.duration);
  const whole = useScan(trace, world.events, scanCaches, scenario);
  const history = since(whole, page.from);
  const { editions, holdings, given } = history;
  if (whole.holdings.length === 0) return <Empty>No resolver has an answer in its cache yet.</Empty>;
  const resolvers = [...new Set(whole.holdings.map(({ resolver }) => resolver))].sort();
  const names = [...new Set(whole.holdings.map(({ name }) => name))].slice(0, MOST);
  const rows = names.flatMap((name) => [AUTHORITY, ...resolvers].map((holder) => ({ name, holder })));
  return (
    <Panel legend={LEGEND} label={inWords(history)} least={rows.length * ROW + TICKS}>
      {({ width, height }) => {
        const x = timeToX(page.to, NAMES, width - 10, page.from);
        const row = (height - TICKS) / rows.length;
        return (
          <>
            {rows.map(({ name, holder }, place) => (
              <g key={`${holder} ${name}`} transform={`translate(0 ${(place + 0.5) * row - BAR / 2 - 3})`}>
                <Reading x={8} y={15}>
                  {holder} {name}
                </Reading>
                {holder === AUTHORITY
                  ? visible(
                      (editions.get(name) ?? []).filter(({ until }) => (until ?? Infinity) > page.from),
                      x,
                    ).map(({ from, until, value }) => (
                      <Bar key={from} {...{ x, from, value }} until={until ?? world.at} look={marks.plain} />
                    ))
                  : visible(
                      holdings.filter((one) => one.name === name && one.resolver === holder),
                      x,
                      ({ version, until }) => outdatedAt(editions, name, version) < until,
                    ).map((holding) => <Held key={holding.event} {...{ x, holding, history }} now={world.at} />)}
                {spaced(
                  given.filter((one) => one.name === name && one.resolver === holder),
                  ({ at }) => x(at),
                  APART,
                ).map(({ event, at }) => (
                  <circle key={event} className={styles.given} cx={x(at)} cy={BAR + 5} r={3} />
                ))}
              </g>
            ))}
            <TimeStrip x={x} bottom={height - TICKS} at={world.at} onSeek={onSeek} />
          </>
        );
      }}
    </Panel>
  );
}

/** Marks that are closer than this run together, px. */
const APART = 3;

/** All bars that are wide enough to be seen, and of the others those that stand apart from their like. */
function visible<Span extends Pick<Edition, 'from' | 'until'>>(
  spans: readonly Span[],
  x: TimeToX,
  isOld?: (span: Span) => boolean,
): readonly Span[] {
  const kindOf = (span: Span) => (span.until === null || x(span.until) - x(span.from) >= APART ? span : isOld?.(span));
  return spaced(spans, ({ from }) => x(from), APART, kindOf);
}

/** All editions stay: an answer may be older than what is in view. */
function since({ editions, holdings, given }: CacheHistory, from: TrueTime): CacheHistory {
  return {
    editions,
    holdings: holdings.filter(({ until }) => until >= from),
    given: given.filter(({ at }) => at >= from),
  };
}

interface HeldProps {
  readonly x: TimeToX;
  readonly holding: Holding;
  readonly now: TrueTime;
  readonly history: CacheHistory;
}

/** Filled up to now, and as an outline the time that it has left. */
function Held({ x, holding: { from, until, value, name, version }, now, history }: HeldProps) {
  const end = Math.min(until, now);
  const outdated = Math.min(Math.max(outdatedAt(history.editions, name, version), from), end);
  return (
    <>
      <Bar {...{ x, from, value }} until={outdated} look={marks.good} />
      {outdated < end && <Bar x={x} from={outdated} until={end} value={value} look={marks.wrong} />}
      {until > now && <rect className={marks.open} x={x(now)} width={x(until) - x(now)} height={BAR} />}
    </>
  );
}

interface BarProps {
  readonly x: TimeToX;
  readonly from: TrueTime;
  readonly until: TrueTime;
  readonly value: string | null;
  readonly look: string | undefined;
}

/** px */
const LETTER = 8;

function Bar({ x, from, until, value, look }: BarProps) {
  const width = Math.max(1, x(until) - x(from));
  const words = value ?? 'none';
  return (
    <>
      <rect className={look} x={x(from)} width={width} height={BAR} />
      {words.length * LETTER + 12 < width && (
        <Reading x={x(from) + 6} y={15}>
          {words}
        </Reading>
      )}
    </>
  );
}

function inWords({ editions, holdings, given }: CacheHistory): string {
  const old = given.filter(({ name, version, at }) => at > outdatedAt(editions, name, version)).length;
  return `In the time shown, ${holdings.length} answers were cached; of ${given.length} given to clients ${old} were old`;
}
