import { range, scaleBand, scaleLinear } from 'd3';
import { chosenStamps, recentStamps, type StampedEvent, stampAt } from '../../common/stamped-events.ts';
import type { Block, Diagram, DiagramView } from '../../toolkit.ts';
import {
  centreOf,
  clockText,
  compare,
  FONTS,
  LINE,
  nameOf,
  paragraph,
  path,
  rect,
  table,
  text,
} from '../../toolkit.ts';
import { COUNTER_BYTES, isLess, type Vector } from '../algorithm/clock.ts';

/** The latest events, among which one is found to compare with. */
const MAX_EVENTS = 40;
/** Components shown; of more only the first of each sign that differs. */
const MAX_COLUMNS = 5;
const MAX_PROCESSES = 9;
const LEGEND_WIDTH = 70;

const VERDICTS = {
  before: (a: string, b: string) => `Smaller or equal everywhere: ${a} happened before ${b}.`,
  after: (a: string, b: string) => `Larger or equal everywhere: ${a} happened after ${b}.`,
  concurrent: (a: string, b: string) =>
    a === b ? 'The vectors are equal: neither comes first.' : 'Each is larger somewhere: they are concurrent.',
} as const;
const SIGN_COLORS = { '<': 'accent', '>': 'fault', '=': 'muted' } as const;
const TRUTHS = {
  before: 'the first event happened before the second',
  after: 'the first event happened after the second',
  concurrent: 'the two events are concurrent',
  same: 'it is one event',
} as const;

type Stamped = StampedEvent<Vector>;

export const diagrams: Readonly<Record<string, Diagram>> = { vectors, size };

/** The chosen event, or else the newest, beside a second that is chosen or worth comparing it with. */
function vectors(view: DiagramView): readonly Block[] {
  const { world, trace, scenario, selection, width, isLive } = view;
  const events = recentStamps<Vector>(trace, world.events, MAX_EVENTS).toReversed();
  const chosen = chosenStamps(trace, selection).map((event) => stampAt<Vector>(trace, event));
  // The order is that of the timeline: as selected, or as in the sentence. The outcome is about the last receive event.
  const told = world.at >= scenario.duration ? events.findLast(({ of }) => of === 'receive') : undefined;
  const b = chosen.at(-1) ?? told ?? events.at(-1);
  const a = chosen.length > 1 ? chosen[0] : b && counterpart(events, b);
  if (a === undefined || b === undefined)
    return [paragraph('Two events are compared here as soon as two processes have had one.', width, 'muted')];
  const names = scenario.processes.map((id) => nameOf(view, id));
  const columns = names.map((name, lane) => {
    const [upper, lower] = [a.value[lane] ?? 0, b.value[lane] ?? 0];
    return { lane, name, sign: upper < lower ? '<' : upper > lower ? '>' : '=' } as const;
  });
  const deciding = [columns.find(({ sign }) => sign === '<'), columns.find(({ sign }) => sign === '>')];
  const shown = columns.length <= MAX_COLUMNS ? columns : deciding.filter((column) => column !== undefined);
  const order = isLess(a.value, b.value) ? 'before' : isLess(b.value, a.value) ? 'after' : 'concurrent';
  const truth = compare(trace, a.event, b.event);
  const row = ({ lane, value }: Stamped) => ({
    cells: [`Event of ${names[lane]}`, ...shown.map((column) => String(value[column.lane]))],
  });
  const signs = { cells: ['', ...shown.map(({ sign }) => [[sign, SIGN_COLORS[sign]] as const])] };
  return [
    paragraph(VERDICTS[order](clockText(a.value), clockText(b.value)), width, 'ink', FONTS.strong),
    ...(truth === order ? [] : [paragraph(`The vectors are wrong: ${TRUTHS[truth]}.`, width, 'fault', FONTS.strong)]),
    table(['', ...shown.map(({ name }) => name)], [row(a), signs, row(b)], width),
    ...(isLive ? [paragraph('Press an event in the timeline, and a second one with Shift.', width, 'muted')] : []),
  ];
}

/** What the event is most worth comparing with: the last one that it does not know of, else the last of another process. */
function counterpart(events: readonly Stamped[], focus: Stamped): Stamped | undefined {
  const others = events.filter(({ lane }) => lane !== focus.lane);
  return others.findLast((one) => !isLess(one.value, focus.value) && !isLess(focus.value, one.value)) ?? others.at(-1);
}

/** What a message carries by the number of processes: a vector against Lamport's one counter. */
function size({ scenario, width, height: room }: DiagramView): readonly Block[] {
  const count = scenario.processes.length;
  const most = Math.max(MAX_PROCESSES, count);
  const height = Math.max(room - 60, 120);
  const legend = ['Lamport:', `${COUNTER_BYTES} bytes`];
  const right = width - LEGEND_WIDTH;
  const x = scaleBand(range(2, most + 1), [0, right]).padding(0.3);
  const y = scaleLinear([0, most], [height - 22, 20]);
  const bars = x.domain().flatMap((one) => {
    const box = { x: x(one) ?? 0, y: y(one), width: x.bandwidth(), height: y(0) - y(one) };
    const middle = centreOf(box).x;
    const [fill, color] = one === count ? (['accent', 'accent'] as const) : (['role-following-soft', 'ink'] as const);
    return [
      ...range(one).map((counter) => rect({ ...box, y: y(counter + 1), height: y(0) - y(1) - 1.5 }, 2, { fill })),
      text(String(one * COUNTER_BYTES), { x: middle, y: box.y - 10 }, FONTS.strong, color, 'middle'),
      text(String(one), { x: middle, y: y(0) + 13 }, FONTS.label, color, 'middle'),
    ];
  });
  const lamport = [
    path(`M0 ${y(1)}H${right}`, { stroke: 'role-leading', strokeWidth: 2, dash: '5 5' }),
    ...legend.map((words, line) =>
      text(words, { x: right + 5, y: y(1) + (line - 0.5) * LINE }, FONTS.strong, 'role-leading'),
    ),
  ];
  const words = `With ${count} processes a message carries ${count * COUNTER_BYTES} bytes of vector; Lamport’s clock needs ${COUNTER_BYTES}, whatever the number.`;
  return [
    paragraph('Bytes in a message. Each block is one counter.', width),
    { width, height, words, shapes: [...bars, ...lamport] },
    paragraph('Number of processes', width),
  ];
}
