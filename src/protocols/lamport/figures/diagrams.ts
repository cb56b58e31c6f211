/** Under the timeline: all events in the one order that Lamport's numbers make of them. The newest stands out. */

import { afterPress, chosenStamps, recentStamps, type StampedEvent, sentBy } from '../../common/stamped-events.ts';
import type { Block, Diagram, DiagramButton, DiagramView, Shape, Trace } from '../../toolkit.ts';
import { byRank, centreOf, compare, FONTS, nameOf, paragraph, rect, text, textWidth } from '../../toolkit.ts';
import * as strings from '../strings.ts';

const CHIP = { height: 28, padding: 10, gap: 6 };

type Stamped = StampedEvent<number>;

export const diagrams: Readonly<Record<string, Diagram>> = { order };

function order(view: DiagramView): readonly Block[] {
  const { world, trace, width } = view;
  const events = recentStamps<number>(trace, world.events).toReversed();
  const blocks = [
    paragraph(strings.totalOrder, width, 'muted'),
    chips(view, events),
    paragraph(pointsBack(trace, events) ? strings.orderIsWrong : strings.orderIsRight, width),
  ];
  const [a, b] = unrelatedPair(trace, events) ?? [];
  if (a === undefined || b === undefined) return blocks;
  const name = strings.didNotCause(
    `${a.value} (${nameOf(view, a.process)})`,
    `${b.value} (${nameOf(view, b.process)})`,
  );
  const remark = paragraph(name, width, 'accent');
  const box = { x: -4, y: -3, width: remark.width + 8, height: remark.height + 6 };
  return [
    ...blocks,
    { ...remark, buttons: [{ box, name, selects: { kind: 'event', event: a.event, other: b.event } }] },
  ];
}

function chips(view: DiagramView, events: readonly Stamped[]): Block {
  const { trace, selection } = view;
  const shapes: Shape[] = [];
  const buttons: DiagramButton[] = [];
  let [x, y] = [0, 0];
  for (const one of inOrder(trace, events)) {
    const name = `${one.value} ${nameOf(view, one.process)}`;
    const width = textWidth(name, FONTS.strong) + 2 * CHIP.padding;
    if (x > 0 && x + width > view.width) [x, y] = [0, y + CHIP.height + CHIP.gap];
    const box = { x, y, width, height: CHIP.height };
    const isPressed = chosenStamps(trace, selection).includes(one.event);
    const fill = isPressed ? 'accent' : one === events.at(-1) ? 'accent-soft' : 'surface';
    shapes.push(
      rect(box, 8, { fill, stroke: fill === 'surface' ? 'line' : 'accent' }),
      text(name, centreOf(box), FONTS.strong, isPressed ? 'surface' : 'ink', 'middle'),
    );
    buttons.push({ box, name, isPressed, selects: afterPress(selection, one.event) });
    x += width + CHIP.gap;
  }
  const words = `${strings.eventsInOrder}: ${buttons.map(({ name }) => name).join(', ')}.`;
  return {
    shapes,
    buttons,
    words,
    width: Math.max(0, ...buttons.map(({ box }) => box.x + box.width)),
    height: y + CHIP.height,
  };
}

/** Ties go to the process with the lower number. */
function inOrder({ lanes }: Trace, events: readonly Stamped[]): readonly Stamped[] {
  const ranked = byRank(lanes);
  const rankOf = ({ process }: Stamped) => ranked.indexOf(process);
  return events.toSorted((a, b) => a.value - b.value || rankOf(a) - rankOf(b) || a.event - b.event);
}

/** Whether a receive event stands before its send event. */
function pointsBack(trace: Trace, events: readonly Stamped[]): boolean {
  const order = inOrder(trace, events).map(({ event }) => event);
  return order.some((event, place) => order.indexOf(sentBy(trace, event) ?? -1) > place);
}

/** The latest event with another that has a smaller number and did not happen before it. */
function unrelatedPair(trace: Trace, events: readonly Stamped[]): readonly [Stamped, Stamped] | undefined {
  const order = inOrder(trace, events);
  for (const b of events.toReversed()) {
    const a = order.findLast((one) => one.value < b.value && compare(trace, one.event, b.event) === 'concurrent');
    if (a !== undefined) return [a, b];
  }
  return undefined;
}
