/** Routes and styles the arrows of the visible bands. Focus messages and those to the acting process are emphasized. */
import { between, clamp } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import { circle, type Shape } from '../../shapes.ts';
import { progressAt } from '../flights.ts';
import type { RoutedArrow } from '../marks/focus.ts';
import { messageUnderWay, sentMessage } from '../messages.ts';
import type { Arrow } from './bands.ts';
import { edgeAfter, type Grid } from './layout.ts';
import type { Story } from './story.ts';

const WEIGHTS = ['sibling', 'chain', 'key'];
/** The maximum number of arrows per link in one band. The latest are drawn. */
const MOST_ON_LINK = 3;
/** In a band with more arrows, a message that is sent again is drawn once. */
const CROWDED = 9;

/** The strongest come last, so that they are on top. */
export function routeArrows(story: Story, grid: Grid): readonly RoutedArrow[] {
  const sent = story.bands.flatMap(({ arrows }) =>
    arrows.flatMap((arrow) => {
      const arrivals = arrow.ends.filter(({ hasArrived }) => hasArrived);
      return (arrivals.length > 0 ? arrivals : [arrow.ends.at(-1)]).flatMap((end) => {
        const points = pointsOf(arrow, end?.band ?? arrow.band, arrows, grid);
        return points ? { ...styleOf(story, arrow, end?.event), points } : [];
      });
    }),
  );
  const column = grid.columns.find(({ index }) => index === story.current);
  const silent = story.still.focus
    .filter(({ fate, from, to }) => fate === 'silent' && story.lanes.includes(from) && story.lanes.includes(to))
    .flatMap((one) =>
      column
        ? {
            ...one,
            points: [
              { x: column.start, y: grid.yOf(one.from) },
              { x: column.end, y: grid.yOf(one.to) },
            ],
          }
        : [],
    );
  return [...sent, ...silent].sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
}

/** A dot on the arrow of each message that is under way. */
export function drawProgress(arrows: readonly RoutedArrow[], at: TrueTime): readonly Shape[] {
  return arrows.flatMap(({ fate, message, points: [start, end] }) =>
    fate === 'under way' && message && start && end
      ? circle(between(start, end, progressAt(message, at)), 5.5, { fill: 'accent' })
      : [],
  );
}

function pointsOf(arrow: Arrow, endBand: number, all: readonly Arrow[], grid: Grid): RoutedArrow['points'] | undefined {
  const { em, columns, pitch, yOf } = grid;
  const first = columns.find(({ index }) => index === arrow.band);
  const last = columns.find(({ index }) => index === endBand);
  if (first === undefined && last === undefined) return undefined;
  const incoming = all.filter(({ to }) => to === arrow.to);
  const repeats = incoming
    .filter(({ from }) => from === arrow.from)
    .filter(
      (one, index, link) => all.length <= CROWDED || link.findLastIndex(({ says }) => says === one.says) === index,
    )
    .slice(-MOST_ON_LINK);
  const place = repeats.indexOf(arrow);
  if (place < 0) return undefined;
  const start = { x: (first?.start ?? edgeAfter(grid, arrow.band)) + 0.6 * em * place, y: yOf(arrow.from) };
  // Heads that meet on one lane are fanned out, so that they can be counted.
  const lanes = incoming.length > repeats.length ? clamp((start.y - yOf(arrow.to)) / pitch, -4, 4) : 0;
  const back = 0.6 * (repeats.length - 1 - place);
  const fan = last?.tally?.process === arrow.to ? Math.min(0.9 * em, pitch / 6) : 0.15 * em;
  const end = { x: (last?.end ?? edgeAfter(grid, endBand)) - back * em, y: yOf(arrow.to) + lanes * fan };
  return [first ? start : { ...start, y: between(start, end, 0.5).y }, end];
}

function styleOf(
  { still, bands, current, subject }: Story,
  arrow: Arrow,
  end: number | undefined,
): Omit<RoutedArrow, 'points'> {
  const { run, world, content, focus } = still;
  const { from, to, send, isBad, band } = arrow;
  const flight = end === undefined ? world.drawnFlights.find((one) => one.send === send.id) : undefined;
  const message = flight ? messageUnderWay(run, content.named, flight) : sentMessage(run, content.named, send.id, end);
  const focused = focus.find((one) => one.message?.send === send.id && one.weight !== 'sibling');
  const isAtCrashed = end !== undefined && message.fate === 'lost' && run.trace.word(end) === 'crashed';
  const fate = isAtCrashed ? 'crashed' : focused?.fate === 'missing' ? 'missing' : message.fate;
  const { arrows = [] } = bands[band] ?? {};
  const isCause =
    fate === 'arrived' &&
    band <= current &&
    to === subject &&
    arrows.length > 4 &&
    arrow.round === bands[current]?.round;
  const isSparse = arrows.length <= 4 && fate === 'arrived';
  const weight = focused?.weight ?? (isCause || isSparse ? 'chain' : 'sibling');
  const color = isBad ? 'fault' : focused || isCause || fate === 'lost' ? undefined : 'muted';
  return { from, to, message, fate, weight, color, tone: focused?.tone, step: undefined, words: '' };
}
