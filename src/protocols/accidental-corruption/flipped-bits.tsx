/** Some bits of a time as they were sent, those that changed on the way marked: the checksum tells. */

import marks from '../../views/figure/marks.module.css';
import { Label } from '../../views/figure/parts.ts';

/** From 8 s down to 16 ms: a change in any of them moves the time visibly. */
const HIGHEST = 23;
const LOWEST = 14;
const BIT = 15;
export const BITS_WIDTH = (HIGHEST - LOWEST + 1) * BIT;

export interface FlippedBitsProps {
  readonly sent: number;
  readonly received: number;
  readonly x: number;
  readonly middle: number;
}

export function FlippedBits({ sent, received, x, middle }: FlippedBitsProps) {
  return Array.from({ length: HIGHEST - LOWEST + 1 }, (_, place) => {
    const bit = HIGHEST - place;
    const value = bitOf(received, bit);
    const isFlipped = value !== bitOf(sent, bit);
    return (
      <g key={bit} transform={`translate(${x + place * BIT} ${middle})`}>
        {isFlipped && <rect className={marks.fault} x={-1} y={-11} width={BIT} height={22} rx={3} />}
        <Label x={BIT / 2 - 1} y={5} ink={isFlipped ? 'inverse' : 'muted'} anchor="middle" mono>
          {value}
        </Label>
      </g>
    );
  });
}

/** Without bitwise operators, which know 32 bits only. */
function bitOf(number: number, bit: number): number {
  return Math.floor(number / 2 ** bit) % 2;
}
