/** The parts of a history that the page shows. */

import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { type HistoryPart, pressedPart } from '../tell/tell-history.ts';
import type { ToldHistory } from './told.ts';

/** The parts that lead up to `at` without a gap. After an edit they are the old ones, until the new ones are known. */
export function partsUpTo(parts: readonly HistoryPart[], at: TrueTime): readonly HistoryPart[] {
  const begun = parts.filter(({ from }) => from <= at);
  return begun.slice(begun.findLastIndex(({ from }, index) => begun[index - 1]?.to !== from - 1));
}

/** Gives a press at `at` its row at once. The rows before it stay, because moments are chosen from the past alone. */
export function withPress(history: ToldHistory | undefined, run: Simulation, at: TrueTime): ToldHistory | undefined {
  const parts = partsUpTo(history?.parts ?? [], at);
  const last = parts.at(-1);
  return history && last ? { ...history, parts: parts.with(-1, pressedPart(run, last, at)) } : history;
}
