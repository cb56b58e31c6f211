/** Hundreds of marks that come at once hold the page while they are made and laid out. */
import { useEffect, useRef } from 'react';
import { useDrawAgain } from './use-draw-again.ts';

/** New marks in one drawing. */
const BATCH = 40;
/** Until the next ones come: about a frame, real ms. */
const REST_MS = 16;

/** Those of `items` that are drawn already and a batch of the others; it draws again until all are there. */
export function useBatches<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => unknown,
  batch = BATCH,
): readonly Item[] {
  const drawn = useRef(new Set<unknown>());
  let added = 0;
  const shown = items.filter((item) => drawn.current.has(keyOf(item)) || added++ < batch);
  useEffect(() => {
    drawn.current = new Set(shown.map(keyOf));
  });
  useDrawAgain(shown.length < items.length, REST_MS);
  return shown;
}
