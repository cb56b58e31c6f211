/** Both ends on the picture of RFC 9293, figure 5: where they are, and which way they came. */

import type { Block, Diagram, DiagramView, Point, ProcessId, Shape, Trace } from '../../toolkit.ts';
import {
  boxAt,
  clamp,
  drawArrow,
  FAULT_WORDS,
  FONTS,
  fitted,
  nameOf,
  padded,
  paragraph,
  rect,
  statechartOf,
  text,
} from '../../toolkit.ts';
import { tcpProcess } from '../algorithm/machine.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { STATES, type StateName } from '../algorithm/state.ts';

/** Columns and rows of the picture. */
const PLACES: Readonly<Record<StateName, readonly [column: number, row: number]>> = {
  closed: [1, 0],
  listen: [0, 1],
  synSent: [2, 1],
  synReceived: [0, 2],
  established: [1, 2],
  finWait1: [0, 3],
  closeWait: [2, 3],
  finWait2: [0, 4],
  closing: [1, 4],
  lastAck: [2, 4],
  timeWait: [1, 5],
};

/** What follows for an end from its state. */
const MEANINGS: Readonly<Record<StateName, string>> = {
  closed: 'has no connection',
  listen: 'waits for a SYN',
  synSent: 'waits for the SYN-ACK',
  synReceived: 'is open only when the last ACK of the handshake arrives',
  established: 'is open and may send',
  finWait1: 'has no more to send',
  closeWait: 'got FIN and may still send',
  finWait2: 'waits for a FIN',
  closing: 'waits for the ACK of its FIN',
  lastAck: 'waits for the ACK of its FIN',
  timeWait: 'waits until old segments are gone',
};

/** Read off the chart that runs. Down the picture only: ways back to the start are left out. */
const { states: nodes, transitions } = statechartOf(tcpProcess);
const NAMES = new Map(nodes.map(({ id, name }) => [id, name]));
const WAYS = transitions.flatMap(({ from, to = '' }) => {
  const [source, target] = [NAMES.get(from), NAMES.get(to)];
  const isWay = isState(source) && isState(target) && source !== target && PLACES[source][1] <= PLACES[target][1];
  return isWay ? [{ source, target }] : [];
});

function isState(name: unknown): name is StateName {
  return typeof name === 'string' && Object.hasOwn(STATES, name);
}

/** px. `between` is the room for what travels between two charts side by side. */
const SIZES = { box: 100, column: 112, chart: 324, between: 100, head: 30 };
const FONT = { ...FONTS.strong, size: 12 };

interface End {
  readonly id: ProcessId;
  readonly name: string;
  readonly title: string;
  readonly state: StateName;
}

export const diagrams: Readonly<Record<string, Diagram>> = { states };

function states(view: DiagramView): readonly Block[] {
  const { world, selection, width } = view;
  const ends = world.processes.flatMap(({ id, status, snapshot: { value } }): End[] => {
    const name = nameOf(view, id);
    return isState(value)
      ? [{ id, name, title: status === 'up' ? name : `${name}, ${FAULT_WORDS[status]}`, state: value }]
      : [];
  });
  // Ends stand in pairs: S1 and S2, S3 and S4.
  const chosen = Math.max(
    0,
    ends.findIndex(({ id }) => selection?.kind === 'process' && id === selection.process),
  );
  const [left, right] = ends.slice(chosen - (chosen % 2));
  if (left === undefined || right === undefined) return [];
  const conclusion = paragraph([left, right].map(({ name, state }) => `${name} ${MEANINGS[state]}.`).join(' '), width);
  const isStacked = width < 2 * SIZES.chart + 16;
  const between = Math.min(width - 2 * SIZES.chart, SIZES.between);
  const height = clamp((view.height - conclusion.height - 16) / (isStacked ? 2 : 1), 180, 330);
  const [a, b] = [chart(view, left, 0, height), chart(view, right, isStacked ? 0 : SIZES.chart + between, height)];
  if (isStacked) return [a, b, conclusion];
  const segments =
    between < SIZES.between ? [] : [underWay(view, left, 1, height * 0.3), underWay(view, right, -1, height * 0.5)];
  const shapes = [...a.shapes, ...b.shapes, ...segments.flat()];
  return [{ ...b, shapes, words: `${a.words} ${b.words}`, buttons: [...a.buttons, ...b.buttons] }, conclusion];
}

function chart({ trace, world }: DiagramView, end: End, left: number, height: number): Required<Block> {
  const visited = pathOf(trace, end.id, world.events);
  const row = (height - SIZES.head) / 6;
  const size = { width: SIZES.box, height: clamp(row * 0.6, 17, 28) };
  const place = (name: StateName): Point => ({
    x: left + SIZES.chart / 2 + (PLACES[name][0] - 1) * SIZES.column,
    y: SIZES.head + (PLACES[name][1] + 0.5) * row,
  });
  const arrows = WAYS.flatMap(({ source, target }) => {
    const isTaken = visited.some((state, index) => state === STATES[source] && visited[index + 1] === STATES[target]);
    const from = place(source);
    const [dx, dy] = [place(target).x - from.x, place(target).y - from.y];
    // From the middle of one box to the edge of the other: the boxes lie over the arrows.
    const share = 1 - Math.min(size.width / 2 / Math.abs(dx), size.height / 2 / Math.abs(dy));
    const points = [from, { x: from.x + share * dx, y: from.y + share * dy }];
    return isTaken
      ? drawArrow(points, 'accent', { strokeWidth: 2 })
      : drawArrow(points, 'muted', { strokeWidth: 1, opacity: 0.35 });
  });
  const boxes = Object.keys(PLACES)
    .filter(isState)
    .flatMap((name) => [
      rect(boxAt(place(name), size), 6, {
        fill: name === end.state ? 'accent' : 'surface',
        stroke: visited.includes(STATES[name]) ? 'accent' : 'line',
      }),
      text(STATES[name], place(name), FONT, name === end.state ? 'surface' : 'ink', 'middle'),
    ]);
  const title = text(
    fitted(end.title, FONTS.name, SIZES.chart),
    { x: place('closed').x, y: 13 },
    FONTS.name,
    'ink',
    'middle',
  );
  return {
    width: left + SIZES.chart,
    height,
    shapes: [title, ...arrows, ...boxes],
    words: `${end.name} is in ${STATES[end.state]} by way of ${visited.join(', ')}.`,
    buttons: [{ box: padded(title.box, 6), name: end.title, selects: { kind: 'process', process: end.id } }],
  };
}

/** The segments that an end has sent and that have not arrived. `direction` is 1 to the right. */
function underWay({ world }: DiagramView, { id }: End, direction: number, y: number): readonly Shape[] {
  const types = world.drawnFlights.filter(({ from }) => from === id).map(({ type }) => type);
  if (types.length === 0) return [];
  const x = SIZES.chart + SIZES.between / 2;
  return [
    ...drawArrow(
      [-40, 40].map((offset) => ({ x: x + direction * offset, y })),
      'role-seeking',
      { strokeWidth: 2 },
    ),
    text(fitted(wordsOf(types), FONT, SIZES.between), { x, y: y - 14 }, FONT, 'role-seeking', 'middle'),
  ];
}

/** Segments that travel together: `SYN`, `ACK, 3 data`. */
function wordsOf(types: readonly string[]): string {
  const words = [...new Set(types)].map((name) => {
    const times = types.filter((type) => type === name).length;
    const word = name === 'Data' ? 'data' : name;
    return times === 1 ? word : `${times} ${word}`;
  });
  return words.join(', ');
}

/** The states since it was last closed or listening, the present one included. */
function pathOf(trace: Trace, process: ProcessId, events: number): readonly string[] {
  const all = stepsIn('state', trace, { process, events }).map(({ detail }) => detail.state);
  const begun = all.findLastIndex((state, index) => index < all.length - 1 && state === STATES.closed);
  return begun < 0 ? [STATES.closed, ...all] : all.slice(begun);
}
