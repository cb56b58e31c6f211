/** Places items along a line, in order and without overlap, each as close as possible to its preferred position. */
import { present } from '../../../core/base/assert.ts';
import { clamp } from '../../../core/base/geometry.ts';

export interface LineItem {
  readonly length: number;
  /** The minimum gap before the item. Ignored for the first item. */
  readonly gap: number;
  /** The preferred start position. */
  readonly at: number;
  readonly weight: number;
}

/** Returns the start positions within [0, `extent`]. Colliding neighbours move as a block (isotonic regression). */
export function spread(targets: readonly LineItem[], extent: number): readonly number[] {
  let packed = 0;
  const offsets = targets.map(({ length, gap }, index) => {
    packed += (index === 0 ? 0 : gap) + length;
    return packed - length;
  });
  const blocks: { shift: number; weight: number; count: number }[] = [];
  targets.forEach(({ at, weight }, index) => {
    let block = { shift: at - present(offsets[index], 'offset'), weight, count: 1 };
    for (let last = blocks.at(-1); last !== undefined && last.shift > block.shift; last = blocks.at(-1)) {
      blocks.pop();
      const sum = last.weight + block.weight;
      block = {
        shift: (last.shift * last.weight + block.shift * block.weight) / sum,
        weight: sum,
        count: last.count + block.count,
      };
    }
    blocks.push(block);
  });
  const shifts = blocks.flatMap(({ shift, count }) =>
    Array<number>(count).fill(clamp(shift, 0, Math.max(0, extent - packed))),
  );
  return offsets.map((offset, index) => offset + present(shifts[index], 'shift'));
}
