/** A last-write-wins register for each key (Shapiro et al. 2011, §3.2). */
import { compareStamps, compareTexts, type Stamp } from './ids.ts';

export type Register = Stamp & { readonly key: string; readonly value: string };
/** Sorted by key. */
export type Registers = readonly Register[];

/** The higher timestamp wins. A write is a merge with one register. */
export function mergeRegisters(one: Registers, other: Registers): Registers {
  return [...one, ...other]
    .sort((a, b) => compareTexts(a.key, b.key) || compareStamps(b, a))
    .filter(({ key }, index, all) => key !== all[index - 1]?.key);
}
