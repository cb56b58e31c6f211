/** A text as a QR code. It is black on white in both themes, which cameras read best. */

import { encode } from 'uqr';
import * as strings from '#strings/controls.ts';
import { useTask } from '../../../scheduling/use-task.ts';

/** A QR code beyond this holds too many modules for a phone to read off a projector. */
export const MAX_QR_CHARACTERS = 1200;

export function QrCode({ text }: { readonly text: string }) {
  // On a slow machine encoding takes a tenth of a second, so the dialog around the code is painted first.
  const { size, dark } = useTask([text], drawingOf, { priority: 'low' }).last?.value ?? NOTHING;
  return (
    <svg
      viewBox={`0 0 ${size} ${size}`}
      width={200}
      height={200}
      role="img"
      aria-label={strings.qrCodeOfTheLink}
      shapeRendering="crispEdges"
    >
      <rect width={size} height={size} fill="#fff" />
      <path d={dark} fill="#000" />
    </svg>
  );
}

const NOTHING = { size: 1, dark: '' };

function* drawingOf(text: string): Generator<undefined, typeof NOTHING> {
  // A fixed mask: readers accept all eight, and choosing the best is most of the work.
  const { size, data } = encode(text, { border: 2, maskPattern: 0 });
  yield;
  return { size, dark: data.map(barsOf).join('') };
}

/** Merges adjacent dark modules into one rectangle. */
function barsOf(row: readonly boolean[], y: number): string {
  const bars = [...row.map(Number).join('').matchAll(/1+/g)];
  return bars.map(({ index, 0: { length } }) => `M${index} ${y}h${length}v1h-${length}z`).join('');
}
