/** A scene's interactive elements: cards, links and messages. Animation updates the DOM directly, without React. */

import { type Box, boxAt, padded } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { drawLine } from '../../draw/scene/elements/arrow-line.ts';
import type { DrawnCard } from '../../draw/scene/elements/card.ts';
import type { DrawnFocus } from '../../draw/scene/elements/focus.ts';
import type { DrawnLink } from '../../draw/scene/elements/links.ts';
import { type DrawnTimer, timerPaint, timerPath } from '../../draw/scene/elements/timer.ts';
import { arrowAt, DOT, type DrawnFlight, positionOf } from '../../draw/scene/elements/travelling.ts';
import type { Content } from '../../draw/scene/input/content.ts';
import { inSteps, progressAt } from '../../draw/scene/input/flights.ts';
import { namesRow } from '../../draw/scene/input/names-row.ts';
import { cardName, linkName, messageName } from '../../draw/scene/spoken.ts';
import { PAGE_THEME, pathThrough } from '../../draw/shapes.ts';
import { drawn } from '../shapes.tsx';
import { type Playhead, useMotion, useStepwiseMotion } from '../ui/motion.ts';
import { Item } from './item.tsx';
import styles from './scene.module.css';
import { linkTarget, messageTarget } from './surface.ts';
import { keyOf } from './use-stage-pointer.ts';

export interface Layer {
  /** Drives the animation. Without it the elements are static. */
  readonly playhead: Playhead | undefined;
  readonly reducedMotion: boolean;
  /** The keys of the tab stop, the selected item and the hovered item. */
  readonly active: string;
  readonly selected: string | undefined;
  readonly hovered: string | undefined;
  readonly onFocus: (key: string) => void;
  readonly onPress: (key: string) => void;
  readonly content: Content;
  readonly at: TrueTime;
  /** The processes, rows and message types to highlight. */
  readonly pointedTo: readonly string[];
}

interface ElementProps<Drawn> {
  readonly element: Drawn;
  readonly layer: Layer;
}

function itemOf(itemKey: string | undefined = '', { active, selected, onFocus, onPress }: Layer) {
  return { itemKey, active: active === itemKey, selected: selected === itemKey, onFocus, onPress };
}

/** The focus, selection and hover rings. */
function outlines(key: string, box: Box, radius: number, { active, selected, hovered }: Layer) {
  const outline = (by: number, className: string | undefined) => (
    <rect {...padded(box, by)} rx={radius + by} className={className} />
  );
  return (
    <>
      {active === key && outline(6, styles.focusRing)}
      {(selected === key || hovered === key) && outline(3, selected === key ? styles.chosenRing : styles.hoverRing)}
    </>
  );
}

function glow(box: Box, radius: number) {
  return <rect {...padded(box, 7)} rx={radius + 7} className={styles.pointedRing} />;
}

export function Card({ element, layer }: ElementProps<DrawnCard>) {
  const { content, box, radius, shapes, timer, rows } = element;
  const litRows = rows.filter(({ row }) => namesRow(layer.pointedTo, content.id, content.rows[row]?.label ?? '', row));
  return (
    <Item
      {...itemOf(content.id, layer)}
      process={content.id}
      name={cardName(element, layer.content)}
      picture={
        <>
          {layer.pointedTo.includes(content.id) && glow(box, radius)}
          {drawn(shapes)}
          {litRows.map((lit) => (
            <rect key={lit.row} {...padded(lit.box, 1)} rx={5} className={styles.pointedRow} />
          ))}
          {timer !== undefined && <Timer element={timer} layer={layer} />}
        </>
      }
    >
      <rect {...box} fill="transparent" />
      {outlines(content.id, box, radius, layer)}
    </Item>
  );
}

function Timer({ element, layer }: ElementProps<DrawnTimer>) {
  const slice = useStepwiseMotion<SVGPathElement>(layer.playhead, (path, at) =>
    path.setAttribute('d', timerPath(element, at)),
  );
  return (
    <path
      ref={slice}
      d={timerPath(element, layer.at)}
      fill={PAGE_THEME.color(element.hue)}
      opacity={timerPaint(element).opacity}
    />
  );
}

export function Link({ element, layer, wouldBeCut }: ElementProps<DrawnLink> & { readonly wouldBeCut: boolean }) {
  const item = itemOf(keyOf(linkTarget(element)), layer);
  const path = pathThrough(element.track.points);
  const state = item.selected ? styles.chosenLink : layer.hovered === item.itemKey ? styles.hoverLink : undefined;
  return (
    <Item {...item} name={linkName(element, layer.content.named)}>
      <path d={path} fill="none" className={styles.linkHit} />
      {item.active && <path d={path} fill="none" className={styles.linkFocus} />}
      {state !== undefined && <path d={path} fill="none" className={state} data-edge={element.isEdge} />}
      {wouldBeCut && element.isSeen && (
        <path d={path} fill="none" stroke={PAGE_THEME.color('fault')} strokeDasharray="5 4" />
      )}
      <g className={styles.link} data-hidden={element.hidden && state === undefined ? '' : undefined}>
        {drawn(element.hidden ?? element.shapes)}
      </g>
    </Item>
  );
}

/** A message's arrow. It may be rendered in advance, and stays hidden until the message is sent. */
export function FlightArrow({ element, layer }: ElementProps<DrawnFlight>) {
  const arrow = useMotion<SVGGElement>(layer.playhead, (group, at) => {
    if (!showWhile(group, at >= element.message.sentAt)) return;
    for (const [index, shape] of arrowAt(element, at, layer.reducedMotion).entries())
      if (shape.kind === 'path') group.children[element.arrow.length + index]?.setAttribute('d', shape.path);
  });
  return <g ref={arrow}>{drawn([...element.arrow, ...arrowAt(element, layer.at, layer.reducedMotion)])}</g>;
}

export function Flight({ element, layer }: ElementProps<DrawnFlight>) {
  const { message, pill = DOT } = element;
  const item = itemOf(keyOf(messageTarget(message)), layer);
  const ref = useMotion<SVGGElement>(layer.playhead, (group, at) => {
    const end = message.waitsAt ? Infinity : (message.blockedAt ?? message.arrivesAt);
    if (!showWhile(group, at >= message.sentAt && at <= end)) return;
    const { x, y } = positionOf(element, at, layer.reducedMotion);
    group.setAttribute('transform', `translate(${x} ${y})`);
  });
  return (
    <Item
      {...item}
      ref={ref}
      name={messageName(message, layer.content.named)}
      {...positionOf(element, layer.at, layer.reducedMotion)}
      picture={
        <>
          {layer.pointedTo.includes(message.type) && glow(boxAt({ x: 0, y: 0 }, pill), pill.height / 2)}
          {drawn(element.shapes)}
        </>
      }
    >
      <rect {...boxAt({ x: 0, y: 0 }, pill)} fill="transparent" />
      {outlines(item.itemKey, boxAt({ x: 0, y: 0 }, pill), pill.height / 2, layer)}
    </Item>
  );
}

/** The arrow of a message in flight. It is animated between renders. */
export function MovingArrow({ element, layer }: ElementProps<DrawnFocus>) {
  const { message, arrow, unit } = element;
  const ref = useMotion<SVGGElement>(layer.playhead, (group, at) => {
    if (message === undefined || !showWhile(group, at >= message.sentAt)) return;
    const progress = inSteps(progressAt(message, at), layer.reducedMotion);
    const shapes = at === layer.at ? arrow : drawLine({ ...element, progress }, unit);
    for (const [index, shape] of shapes.entries())
      if (shape.kind === 'path') group.children[index]?.setAttribute('d', shape.path);
  });
  return <g ref={ref}>{drawn(arrow)}</g>;
}

export function FocusLabel({ element: { message, box, shapes, isUpcoming }, layer }: ElementProps<DrawnFocus>) {
  const ref = useMotion<SVGGElement>(layer.playhead, (group, at) =>
    showWhile(group, !isUpcoming || at >= (message?.sentAt ?? 0)),
  );
  if (message === undefined) return drawn(shapes);
  const item = itemOf(keyOf(messageTarget(message)), layer);
  return (
    <Item
      {...item}
      ref={ref}
      name={messageName(message, layer.content.named)}
      picture={
        <>
          {shapes.length > 0 && layer.pointedTo.includes(message.type) && glow(box, box.height / 2)}
          {drawn(shapes)}
        </>
      }
    >
      <rect {...box} fill="transparent" />
      {outlines(item.itemKey, box, box.height / 2, layer)}
    </Item>
  );
}

/** Shows or hides an element between renders. Returns `shown`. */
function showWhile(element: Element, shown: boolean): boolean {
  if (shown) element.removeAttribute('visibility');
  else if (!element.hasAttribute('visibility')) element.setAttribute('visibility', 'hidden');
  return shown;
}
