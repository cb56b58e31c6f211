/** Moving a process to another place, by a drag or by keys. */

import { type KeyboardEvent, useMemo, useRef, useState } from 'react';
import { centreOf, type Point } from '../../core/base/geometry.ts';
import { own } from '../../core/base/own.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { isUnresolved } from '../../core/sim/staging/written.ts';
import { NO_PLACES, type Places, placeOfPoint, placesIn, withPlace } from '../../draw/scene/layout/places.ts';
import type { Picture } from '../../draw/scene/picture.ts';

/** `place` is in thousandths of the picture. */
export type OnPlace = (figure: string, process: ProcessId, place: Point) => void;

export interface Placing {
  /** Draws the process there, without an edit. */
  show(process: ProcessId, place: Point): void;
  keep(process: ProcessId, place: Point): void;
  cancel(): void;
}

export function usePlaces(
  simulation: Simulation,
  figure = 'scene',
  onPlace?: OnPlace,
): { readonly places: Places; readonly placing: Placing | undefined } {
  const [held, setHeld] = useState<readonly [ProcessId, Point]>();
  const { marks, workload } = simulation.scenario;
  const known = useRef(NO_PLACES.servers);
  // biome-ignore lint/correctness/useExhaustiveDependencies: places do not depend on events
  const saved = useMemo(() => {
    const { chosen, servers } = placesIn(simulation, figure);
    // While an edit is computed, a request to a role has no server yet. Its client stays where it is.
    const waiting = [...known.current].filter(([id]) => workload.some((one) => one.client === id && isUnresolved(one)));
    known.current = new Map([...waiting, ...servers]);
    return { chosen, servers: known.current };
  }, [marks, workload, figure]);
  return {
    places: useMemo(() => (held ? withPlace(saved, ...held) : saved), [saved, held]),
    placing: onPlace && {
      show: (process, place) => setHeld([process, place]),
      keep: (process, place) => onPlace(figure, process, place),
      cancel: () => setHeld(undefined),
    },
  };
}

const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] } as const;
/** In the picture's units. */
const KEY_STEP = 24;

/** A row changes places with its neighbour. */
export function moveByKey(event: KeyboardEvent, process: string, picture: Picture, placing: Placing | undefined): void {
  const { cards, frame, movable = [], rows = [] } = picture;
  const direction = own<readonly [number, number]>(DIRECTIONS, event.key);
  if (direction === undefined || placing === undefined || !movable.includes(process)) return;
  event.preventDefault();
  event.stopPropagation();
  const [right, down] = direction;
  const [from, step] = rows.includes(process) ? [rows[rows.indexOf(process) + down], 0] : [process, KEY_STEP];
  const card = cards.find(({ content }) => content.id === from);
  if (card === undefined) return;
  const { x, y } = centreOf(card.assigned ?? card.box);
  placing.keep(process, placeOfPoint({ x: x + right * step, y: y + down * step }, frame));
}
