/** Undo survives a reload: a page stores its steps as it is hidden or left, so an edit costs nothing more. */
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { type Lineage, rootOf } from '../../../store/lineage.ts';
import type { UndoEntry } from '../../../store/undo.ts';
import { readStored, removeStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';
import { session } from '../session/session.ts';
import { type Work, workOf } from './edited.ts';

export const UNDO: StoredFormat = { key: 'lightcone.undo', version: 1, where: 'sessionStorage' };

/** A text as the one before it, with all between its first `head` and its last `tail` characters replaced. */
type Difference = readonly [head: number, middle: string, tail: number];

export interface StoredStep extends Pick<UndoEntry, 'label' | 'heldAt' | 'isReplaced' | 'tried' | 'pressed'> {
  readonly text: Difference;
  /** An index into `records`. */
  readonly lineage: number;
}

export interface StoredUndo {
  /** Of the texts. */
  readonly version: number;
  /** The run that was shown. */
  readonly text: string;
  /** For each lineage, that run's first. */
  readonly records: readonly Pick<Work, 'id' | 'revision'>[];
  /** The indices of the lineages of which that run is a copy, or that are other copies of it. */
  readonly related?: readonly number[];
  /** The nearest step comes first. */
  readonly past: readonly StoredStep[];
  readonly future: readonly StoredStep[];
}

/** The texts of restored steps, which are not parsed until they are needed. */
export const stepTexts = new WeakMap<UndoEntry, string>();

export const hasStoredUndo = (): boolean => readStored(UNDO) !== undefined;

export function keepUndo(): void {
  const { past, future, lineage, simulation } = session.getState();
  if (past.length + future.length === 0) return;
  const text = printText(workOf(lineage).scenario ?? simulation.scenario, simulation.protocol);
  const lineages = [...new Set([lineage, ...[...past, ...future].map((step) => step.lineage)])];
  const stored: StoredUndo = {
    version: VERSION,
    text,
    records: lineages.map(workOf).map(({ id, revision }) => ({ id, revision })),
    related: lineages.flatMap((one, index) => (index > 0 && rootOf(one) === rootOf(lineage) ? index : [])),
    past: storedSteps(past, text, lineages),
    future: storedSteps(future, text, lineages),
  };
  if (!writeStored(UNDO, stored)) removeStored(UNDO);
}

function storedSteps(steps: readonly UndoEntry[], shown: string, lineages: readonly Lineage[]): readonly StoredStep[] {
  let before = shown;
  return steps.toReversed().map((step) => {
    const { label, heldAt, isReplaced, tried, pressed, lineage } = step;
    const whole = stepTexts.get(step) ?? printCommented(step.scenario, step.protocol);
    const text = difference(before, whole);
    before = whole;
    return { label, heldAt, isReplaced, tried, pressed, text, lineage: lineages.indexOf(lineage) };
  });
}

/** A hundred steps of a long scenario would not fit into storage otherwise. */
function difference(before: string, text: string): Difference {
  const most = Math.min(before.length, text.length);
  let head = 0;
  let tail = 0;
  while (head < most && before[head] === text[head]) head += 1;
  while (head + tail < most && before.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  return [head, text.slice(head, text.length - tail), tail];
}

export function patched(before: string, [head, middle, tail]: Difference): string {
  return before.slice(0, head) + middle + before.slice(before.length - tail);
}
