/** A text as a QR code: black on white in both themes, for cameras know no other. */
import { useMemo } from 'react';
import { encode } from 'uqr';
import * as strings from '#strings/controls.ts';
import { usePainted } from '../../views/ui/use-painted.ts';

/** A QR code beyond this holds too many modules for a phone to read off a projector. */
export const MAX_QR_CHARACTERS = 1200;

export function QrCode({ text }: { readonly text: string }) {
  // What it stands in is there first: on a slow machine the code takes a tenth of a second.
  const painted = usePainted();
  const { size, dark } = useMemo(() => (painted ? drawingOf(text) : NOTHING), [text, painted]);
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

function drawingOf(text: string): typeof NOTHING {
  // Readers take each of the eight masks; to try them all for the best is most of the work.
  const { size, data } = encode(text, { border: 2, maskPattern: 0 });
  return { size, dark: data.map(barsOf).join('') };
}

/** Dark modules side by side are one bar. */
function barsOf(row: readonly boolean[], y: number): string {
  const bars = [...row.map(Number).join('').matchAll(/1+/g)];
  return bars.map(({ index, 0: { length } }) => `M${index} ${y}h${length}v1h-${length}z`).join('');
}
