/** Acknowledgements in flight as pills, none upon another. */

/** px */
export const PILL = { width: 78, height: 24 } as const;

interface Ack {
  /** Its middle, px. */
  readonly x: number;
  readonly y: number;
  readonly next: number;
}

/** Of those that would overlap the highest stays, for it says all that the others do; `copies` counts equal ones. */
export function pillsOf(acks: readonly Ack[]): readonly (Ack & { readonly copies: number })[] {
  const pills: (Ack & { copies: number })[] = [];
  for (const ack of acks.toSorted((a, b) => b.next - a.next || a.y - b.y)) {
    const over = pills.findLast(({ x, y }) => Math.abs(x - ack.x) < PILL.width && Math.abs(y - ack.y) < PILL.height);
    if (over === undefined) pills.push({ ...ack, copies: 1 });
    else if (over.next === ack.next) over.copies += 1;
  }
  return pills;
}
