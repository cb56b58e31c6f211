/** The interactive scene of a run at the playhead. */

import { type ReactNode, useMemo, useRef } from 'react';
import * as strings from '#strings/scene.ts';
import { present } from '../../core/base/assert.ts';
import type { Size } from '../../core/base/geometry.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type Flight as FlightState, isDrawn, type World } from '../../core/sim/world.ts';
import { type SceneInput, sceneInputOf } from '../../draw/scene/input/scene-input.ts';
import type { MeasuredScene } from '../../draw/scene/needs/measured-scene.ts';
import { markableScene } from '../../draw/scene/overlays/markable-scene.ts';
import { annotated } from '../../draw/scene/overlays/with-marks.ts';
import type { FormOf, Picture } from '../../draw/scene/picture.ts';
import type { Shape } from '../../draw/shapes.ts';
import type { Moment } from '../../story/moments/moment.ts';
import type { Selection, Target } from '../../story/view/selection.ts';
import { MarksLayer } from '../marks-layer.tsx';
import { drawn, drawnLayer } from '../shapes.tsx';
import { lazy } from '../ui/lazy.tsx';
import type { Playhead } from '../ui/motion.ts';
import { useSize } from '../ui/use-size.ts';
import { cutAcross } from './cut-across.ts';
import { Card, Flight, FlightArrow, FocusLabel, type Layer, Link, MovingArrow } from './elements.tsx';
import styles from './scene.module.css';
import { linkTarget, messageTarget, surfaceOf } from './surface.ts';
import { useEditing } from './use-editing.ts';
import { useGlide } from './use-glide.ts';
import { moveByKey, type OnPlace, type Placing, usePlaces } from './use-places.ts';
import { useRoving } from './use-roving.ts';
import { useSpaceNeeds } from './use-space-needs.ts';
import { keyOf, type StageActions, selectedKey, useStagePointer } from './use-stage-pointer.ts';
import { useTrail } from './use-trail.ts';

const StrokeLayer = lazy(async () => (await import('./stroke-layer.tsx')).StrokeLayer);
const FaultDragLayer = lazy(async () => (await import('./fault-drag-layer.tsx')).FaultDragLayer);

export interface SceneViewProps extends StageActions {
  readonly simulation: Simulation;
  readonly world: World;
  /** The id of one of the protocol's additional scenes. Defaults to the main scene. */
  readonly figure?: string | undefined;
  readonly formOf: FormOf;
  /** undefined: nothing is drawn yet. */
  readonly measured: MeasuredScene | undefined;
  /** The moment whose sentence is shown. */
  readonly moment: Moment | undefined;
  readonly selection: Selection;
  readonly reducedMotion: boolean;
  /** Drives the animation between renders. Without it, elements stay at `world.at`. */
  readonly playhead?: Playhead | undefined;
  /** Messages that will be sent before the next update of `world`. */
  readonly upcoming?: readonly FlightState[] | undefined;
  /** The processes, rows (`S1.votes`) and message types to highlight. */
  readonly pointedTo?: readonly string[];
  /** The only processes that are drawn. */
  readonly only?: readonly ProcessId[] | undefined;
  readonly hidesNotes?: boolean;
  readonly hidesFuture?: boolean;
  /** The id of the rule that the reader has open. */
  readonly openRule?: string | undefined;
  /** The run is paused, and the user has edited it. */
  readonly isEditing?: boolean;
  /** The index of the fault that a press has added at this playhead. */
  readonly pressedFault?: number | undefined;
  /** The accessible name, which distinguishes scenes on one page. */
  readonly name?: string;
  /** Marks the page's main figure with `data-main-stage`. */
  readonly isMain?: true;
  /** False hides the legend at any size, as for a thumbnail. */
  readonly hasKey?: boolean;
  /** Without it, no process can be dragged. */
  readonly onPlace?: OnPlace;
  /** Changes what is drawn, before the layout. */
  readonly amend?: (input: SceneInput) => SceneInput;
  /** Elements on top of the drawing. */
  readonly overlay?: (picture: Picture) => ReactNode;
  /** Adds elements to the finished picture. */
  readonly annotate?: (picture: Picture) => Picture;
}

/** The scene is not drawn if its width or height is below this, px. */
const MIN_SIZE = 60;

export function SceneView(props: SceneViewProps) {
  const {
    formOf,
    simulation,
    world,
    figure,
    upcoming,
    name = strings.scene,
    isMain,
    only,
    hidesNotes,
    hidesFuture,
    openRule,
    amend,
  } = props;
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  const editing = useEditing(props.isEditing === true);
  const input = useMemo(() => {
    const told = sceneInputOf(simulation, world, figure, props.moment);
    const plain = editing?.withDroppedMessage(told, props.pressedFault) ?? told;
    return amend?.(plain) ?? plain;
  }, [simulation, world, figure, amend, editing, props.moment, props.pressedFault]);
  const needs = useSpaceNeeds(input, props);
  const { places, placing } = usePlaces(simulation, figure, props.onPlace);
  const draw = useMemo(
    () =>
      needs && size && Math.min(size.width, size.height) >= MIN_SIZE
        ? annotated(formOf(needs.scene)).arrange(needs, size, places)
        : undefined,
    [formOf, needs, size, places],
  );
  const picture = useMemo(() => {
    const soon = upcoming?.filter(({ send }) => isDrawn(send, input.world.drawnOneIn));
    const plain = draw?.({
      ...input,
      upcoming: soon,
      only: only ?? input.only,
      ...{ hidesNotes, hidesFuture, openRule },
      isInteractive: true,
    });
    return plain && editing ? editing.withDropsShown(plain, input.world) : plain;
  }, [input, upcoming, draw, only, hidesNotes, hidesFuture, openRule, editing]);
  const layout = useMemo(() => [needs?.room, places.servers.size], [needs?.room, places.servers.size]);
  useGlide(box, props.reducedMotion ? undefined : picture, layout);
  return (
    <section
      ref={box}
      className={styles.stage}
      aria-label={name}
      data-main-stage={isMain}
      data-figure-id={figure ?? 'scene'}
      aria-busy={needs === undefined}
    >
      {picture && size && (
        <Drawing
          {...props}
          placing={placing}
          input={input}
          picture={props.annotate?.(picture) ?? picture}
          size={size}
        />
      )}
      {picture && props.overlay?.(picture)}
    </section>
  );
}

interface DrawingProps extends SceneViewProps {
  readonly placing: Placing | undefined;
  readonly input: SceneInput;
  readonly picture: Picture;
  readonly size: Size;
}

function Drawing(props: DrawingProps) {
  const { simulation, world, input, picture, size, playhead, reducedMotion, pointedTo = [] } = props;
  const svg = useRef<SVGSVGElement>(null);
  const surface = surfaceOf(picture, size, () => playhead?.now() ?? world.at, reducedMotion, useTrail(playhead));
  const { stroke, moved, hover, handlers } = useStagePointer(svg, surface, props, props.placing);
  const targets = targetsOf(picture);
  const { active, onKeyDown, onKeyUp, onFocus, onPress } = useRoving(svg, targets, props);
  const selected = selectedKey(props.selection, simulation.trace, targets);
  const { content } = input;
  const layer: Layer = {
    content,
    at: world.at,
    pointedTo,
    playhead,
    reducedMotion,
    active,
    selected,
    hovered: keyOf(hover),
    onFocus,
    onPress,
  };
  const cut = stroke && cutAcross(stroke, surface);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a drawing with buttons in it is a group, not a fieldset
    <svg
      ref={svg}
      className={styles.ring}
      {...size}
      role="group"
      aria-label={
        strings.sceneOf(picture.cards.length) + (props.placing && picture.movable ? ` ${strings.moveKeys}` : '')
      }
      data-pointing={hover !== undefined && stroke === undefined ? '' : undefined}
      onKeyDown={(event) => (event.shiftKey ? moveByKey(event, active, picture, props.placing) : onKeyDown(event))}
      onKeyUp={onKeyUp}
      {...handlers}
    >
      <Elements input={input} picture={picture} layer={layer} crossed={cut?.groups.length ? cut.crossed : undefined} />
      {picture.key && drawnLayer(picture.key)}
      {stroke && cut && <StrokeLayer stroke={stroke} groups={cut.groups} size={size} />}
      {moved && <FaultDragLayer {...moved} size={size} />}
    </svg>
  );
}

interface ElementsProps {
  readonly input: SceneInput;
  readonly picture: Picture;
  readonly layer: Layer;
  /** The links that the stroke being drawn would cut. */
  readonly crossed: ReadonlySet<string> | undefined;
}

/** From back to front. */
function Elements({ input, picture, layer, crossed }: ElementsProps) {
  const { frame, scale, cards, links, flights, focus } = picture;
  const messageKeyOf = ({ message }: Pick<(typeof focus)[number], 'message'>) =>
    message && keyOf(messageTarget(message));
  return (
    <g transform={`scale(${scale}) translate(${-frame.x} ${-frame.y})`} strokeLinecap="round" strokeLinejoin="round">
      <g>{drawn(picture.ground)}</g>
      {links.map((element) => {
        const key = present(keyOf(linkTarget(element)), 'link key');
        return <Link key={key} element={element} layer={layer} wouldBeCut={crossed?.has(key) === true} />;
      })}
      <g>
        {drawn([...picture.pointers, ...focus.flatMap(({ arrow, progress }) => (progress === undefined ? arrow : []))])}
      </g>
      {flights.map(
        (element) =>
          element.arrow.length > 0 && <FlightArrow key={messageKeyOf(element)} element={element} layer={layer} />,
      )}
      {focus.map(
        (element) =>
          element.progress !== undefined && <MovingArrow key={messageKeyOf(element)} element={element} layer={layer} />,
      )}
      {cards.map((element) => (
        <Card key={element.content.id} element={element} layer={layer} />
      ))}
      {flights.map((element) => (
        <Flight key={messageKeyOf(element)} element={element} layer={layer} />
      ))}
      <g>{drawn([...links.flatMap(({ label }) => label), ...picture.labels])}</g>
      {focus.map((element) => (
        <FocusLabel key={messageKeyOf(element) ?? `${element.from} ${element.to}`} element={element} layer={layer} />
      ))}
      <MarksLayer
        frame={frame}
        marks={picture.marks ?? []}
        picture={() => ({ ...markableScene(picture, input), shapes: labelsOf(picture) })}
      />
    </g>
  );
}

/** The targets of keyboard navigation, grouped into processes, links and messages. */
function targetsOf({ cards, links, flights, focus }: Picture): readonly (readonly Target[])[] {
  return [
    cards.map(({ content }) => ({ kind: 'process', process: content.id })),
    links.map(linkTarget),
    [...flights.toReversed(), ...focus].flatMap(({ message }) => (message ? [messageTarget(message)] : [])),
  ];
}

function labelsOf({ labels, links, cards, focus }: Picture): readonly Shape[] {
  return [...labels, ...links.flatMap(({ label }) => label), ...[...cards, ...focus].flatMap(({ shapes }) => shapes)];
}
