/** Zooms in on the processes that a lesson shows. */
import { type Box, boundsOf, boxAt, centreOf, padded } from '../../../core/base/geometry.ts';
import type { Picture } from '../picture.ts';

type Framing = Pick<Picture, 'frame' | 'scale'>;

/** The maximum zoom, and the margin for notes and messages. */
const CLOSE_UP = { zoom: 1.6, margin: 36 } as const;

export function closeUp({ frame, scale }: Framing, boxes: readonly Box[]): Framing {
  if (boxes.length === 0) return { frame, scale };
  const wanted = padded(boundsOf(boxes), CLOSE_UP.margin);
  const zoom = Math.max(Math.min(frame.width / wanted.width, frame.height / wanted.height, CLOSE_UP.zoom), 1);
  const size = { width: frame.width / zoom, height: frame.height / zoom };
  return { frame: boxAt(centreOf(wanted), size), scale: scale * zoom };
}
