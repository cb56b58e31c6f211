/** The part of a log without clocks that is shown. Lanes, list and files all follow it. */
import { countWhile } from '../../core/base/count-while.ts';
import { searchWords } from '../../core/base/search-words.ts';
import { CAUSAL_STEP } from '../../core/model/trace/trace-event.ts';
import type { PlainExecution, PlainLog } from './plain/plain-log.ts';

export interface LineFilter {
  readonly words?: string | undefined;
  readonly process?: string | undefined;
  /** Line numbers, in each file. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

export interface ShownLines {
  readonly log: PlainLog;
  readonly execution: PlainExecution;
  readonly filter: LineFilter;
  /** The entry in each row. */
  readonly entries: Int32Array;
  /** The length of the axis: a step for each row, and room for the words of the last. */
  readonly duration: number;
}

/** The room after the last row: a share of the rows, but at most so many steps. */
const TAIL = { share: 0.2, most: 8 } as const;

export function filterLines(log: PlainLog, execution: PlainExecution, filter: LineFilter): ShownLines {
  const { words, process, from = 1, to = Infinity } = filter;
  const matches = words ? searchWords(words) : undefined;
  const passing: number[] = [];
  execution.line.forEach((line, entry) => {
    if (line < from || line > to || (process !== undefined && hostOf(execution, entry) !== process)) return;
    if (matches?.(log.text.slice(execution.from[entry], execution.to[entry])) !== false) passing.push(entry);
  });
  const steps = Math.max(1, passing.length + Math.min(passing.length * TAIL.share, TAIL.most));
  return { log, execution, filter, entries: new Int32Array(passing), duration: steps * CAUSAL_STEP };
}

function hostOf({ hosts, lane }: PlainExecution, entry: number): string | undefined {
  return hosts[lane[entry] ?? -1];
}

/** An entry that is filtered out lies halfway between two rows. */
export function placeOfEntry({ entries }: ShownLines, entry: number): number {
  const row = countWhile(entries, (one) => one < entry);
  return entries[row] === entry ? row : row - 0.5;
}

/** undefined: the entry is not shown. */
export function rowOfEntry(shown: ShownLines, entry: number | undefined): number | undefined {
  const place = placeOfEntry(shown, entry ?? -1);
  return Number.isInteger(place) ? place : undefined;
}
