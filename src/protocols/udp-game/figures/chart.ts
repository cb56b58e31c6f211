/** The snapshots on their way to one player, the one on its screen, and how old that picture is. */

import type { Pair, ProcessId, RunSoFar, Scene, Trace, TrueTime, World, XyChart, XyElement } from '../../toolkit.ts';
import { inMs, messageElements, present, statesIn, tiles, timeAxis, withStatus } from '../../toolkit.ts';
import { isPlayer, messageAt, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { ageLine, followed, OLD, type Picture, picturesOf, stallTime } from '../story/pictures.ts';

/** In ticks: the time in view, the part of it that is to come, and how far back a frozen picture is looked for. */
const TICKS = { shown: 8, ahead: 1, read: 600 };
/** Where arrows end, just above the bars of the screen. */
const SCREEN = 0.88;

interface Screen {
  readonly player: ProcessId;
  readonly shown: readonly Picture[];
}

export function snapshotsChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const { processes } = scenario;
  const host = present(
    processes.find((id) => !isPlayer(id)),
    'server',
  );
  const tick = statesIn(server, world)[0]?.tick ?? 1;
  const screens = processes
    .filter(isPlayer)
    .map((player) => ({ player, shown: picturesOf(trace, player, world.at - TICKS.read * tick) }));
  const jumpedBack = screens.find(({ shown }) => (shown.at(-1)?.number ?? 0) < (shown.at(-2)?.number ?? 0));
  const player = jumpedBack?.player ?? followed(scenario);
  const shown = screens.find((screen) => screen.player === player)?.shown ?? [];
  const to = Math.max(TICKS.shown * tick, world.at + TICKS.ahead * tick);
  // The view reaches back to the last picture that was fresh when it came.
  const before = shown.findLast(({ at, taken }) => at < world.at && at - taken < OLD * tick);
  const from = Math.max(
    0,
    to - 6 * TICKS.shown * tick,
    Math.min(to - TICKS.shown * tick, (before?.taken ?? to) - 2 * tick),
  );
  const inView = shown.filter((_, index) => (shown[index + 1]?.at ?? Infinity) > from);

  const highlight = highlightOf(trace, player, shown);
  const marks: XyElement[] = [
    ...screenBars(inView, world.at, tick, to - from),
    ...arrows(trace, player, from, world.at, highlight),
    troubleElement(highlight, from),
  ];
  return {
    cards: tiles(processes, (id) => (id === host ? 'snapshot sent' : id === player ? 'on its screen' : 'also plays')),
    plots: [
      {
        x: timeAxis(from, to),
        y: { from: -0.5, to: 1.55 },
        of: [host, player],
        lanes: [host, player],
        marks,
        note: frozenNote(screens, player, world),
      },
      { ...ageChart(ageLine(inView, world.at), [from, to], tick), of: [host, player] },
    ],
  };
}

function ageChart(ages: readonly Pair[], [from, to]: Pair, tick: number): XyChart {
  const [peak] = ages.filter(([at, age]) => at >= from && age > 2 * tick).sort((a, b) => b[1] - a[1]);
  const marks: XyElement[] = [
    { curve: ages, filled: true },
    { dots: ages.slice(-1), color: 'now', label: inMs(ages.at(-1)?.[1] ?? 0, 0), side: 'right' },
  ];
  if (peak && peak !== ages.at(-1))
    marks.push({ dots: [peak], color: 'fault', label: inMs(peak[1], 0), side: 'right' });
  const top = Math.max(4 * tick, 1.2 * (peak?.[1] ?? 0));
  return {
    x: timeAxis(from, to),
    y: { title: 'Age of the picture on the screen', unit: 'duration', from: 0, to: top },
    marks,
    below: true,
    minor: true,
  };
}

/** Names another player whose picture stands still. */
function frozenNote(screens: readonly Screen[], drawn: ProcessId, world: World): string | undefined {
  const isDown = (id: ProcessId) => withStatus(world, 'crashed', [id]).length > 0;
  const frozen = screens.find(
    ({ player, shown }) =>
      player !== drawn && !isDown(player) && world.at - (shown.at(-1)?.at ?? world.at) >= stallTime(world),
  );
  return frozen && `${frozen.player} (not drawn) is stuck at snapshot ${frozen.shown.at(-1)?.number}.`;
}

/** The latest is drawn a little beyond the playhead, so that its number can be read. */
function screenBars(shown: readonly Picture[], now: TrueTime, tick: number, span: number): readonly XyElement[] {
  return shown.map(({ at, number }, index) => {
    const next = shown[index + 1];
    const end = next?.at ?? Math.max(now, at + 0.8 * tick);
    const isFrozen = end - at > 1.6 * tick;
    return {
      bar: [at, end],
      y: 1,
      color: isFrozen || number < (shown[index - 1]?.number ?? 0) ? 'fault' : next ? 'green' : 'now',
      strong: !next,
      side: next ? undefined : 'below',
      label: `${number}${isFrozen && end - at > span / 9 ? ' stays' : ''}`,
    };
  });
}

interface Highlight {
  readonly at: TrueTime;
  readonly number: number | undefined;
  /** What is wrong with it. */
  readonly trouble?: string;
  /** When the snapshots that waited for it were sent, if they are too many for an arrow each. */
  readonly backlog?: Pair | undefined;
}

function troubleElement({ at, trouble, backlog }: Highlight, from: TrueTime): XyElement {
  if (backlog) return { bar: backlog, y: -0.08, color: 'fault', strong: true, label: trouble, side: 'above' };
  return { point: [at, 1.18], color: 'fault', strong: true, label: at >= from ? trouble : undefined, side: 'below' };
}

/** The snapshot that the player has handled last, or that newer ones waited for. */
function highlightOf(trace: Trace, player: ProcessId, shown: readonly Picture[]): Highlight {
  const { at = 0, taken = 0, number } = shown.at(-1) ?? {};
  const [dropped] = stepsIn('late', trace, { process: player, latest: 1 });
  if (dropped && dropped.at > at)
    return {
      at: dropped.at,
      number: dropped.detail.number,
      trouble: `${dropped.detail.number} arrives, and is dropped`,
    };
  if ((number ?? 0) < (shown.at(-2)?.number ?? 0)) return { at, number, trouble: `${number} is late, but shown` };
  const [head, next, ...rest] = shown.filter((one) => one.at === at);
  return trace.streams && head && next
    ? {
        at,
        number: head.number,
        trouble: `${next.number === number ? number : `${next.number} to ${number}`} waited for ${head.number}`,
        backlog: rest.length >= TICKS.shown ? [next.taken, taken] : undefined,
      }
    : { at, number };
}

function arrows(
  trace: Trace,
  player: ProcessId,
  from: TrueTime,
  now: TrueTime,
  highlight: Highlight,
): readonly XyElement[] {
  const marks: XyElement[] = [];
  const lost = new Set<number>();
  let sent = 0;
  const [first, last] = highlight.backlog ?? [Infinity, Infinity];
  for (let id = trace.next('lost', trace.countAt(from)); id < trace.length; id = trace.next('lost', id + 1))
    if (trace.lanes[trace.to(trace.cause(id))] === player && trace.copy(id) <= 1) lost.add(trace.cause(id));
  for (let id = trace.next('send', trace.countAt(from)); id < trace.length; id = trace.next('send', id + 1)) {
    const number = trace.lanes[trace.to(id)] === player ? messageAt(trace, id)?.payload.number : undefined;
    if (number === undefined) continue;
    sent += 1;
    if (trace.at(id) >= first && trace.at(id) <= last) continue;
    const strong = number === highlight.number;
    const trouble = strong ? highlight.trouble : undefined;
    const color = (lost.has(id) && !highlight.backlog) || trouble ? 'fault' : strong ? 'now' : 'grey';
    const label = trace.streams && id === Math.min(...lost) ? 'lost, sent again' : undefined;
    marks.push(
      ...messageElements(trace, id, now, [0, SCREEN], {
        color,
        label,
        side: 'left',
        strong: strong && label === undefined,
      }),
      { dots: [[trace.at(id), 0]], color, label: String(number) },
    );
  }
  const loss = marks.findLast((element) => 'crosses' in element);
  const numbers = marks.filter((element) => 'dots' in element && !element.crosses);
  const every = Math.ceil(sent / (1.5 * TICKS.shown));
  return marks.map((element) => {
    if (element === loss) return { ...element, label: 'lost', side: 'right' };
    return numbers.includes(element) && (Number(element.label) - (highlight.number ?? 0)) % every !== 0
      ? { ...element, label: undefined }
      : element;
  });
}
