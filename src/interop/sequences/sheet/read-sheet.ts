/** Opens one of a file's sequence diagrams as a sheet. The page and the command line both begin here. */
import * as strings from '#strings/sequence.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { readSequences } from '../read-sequences.ts';
import { type SequenceSheet, toSheet } from './to-sheet.ts';
import type { Picks } from './unfold.ts';

export interface SheetSource {
  readonly name: string;
  readonly text: string;
  /** Its index. By default, the first that can be opened. */
  readonly diagram?: number | undefined;
  readonly picks?: Picks | undefined;
}

export interface ReadSheet extends SequenceSheet {
  readonly diagram: number;
  /** Of all the file's diagrams. */
  readonly titles: readonly (string | undefined)[];
}

export function readSheet({ name, text, diagram, picks }: SheetSource): Result<ReadSheet, string> {
  const all = readSequences(text);
  const titles = all.map((one) => (one.ok ? one.value.title : undefined));
  let problem: string | undefined;
  for (const [index, sequence] of all.entries()) {
    if (index !== (diagram ?? index)) continue;
    const sheet = sequence.ok ? toSheet(sequence.value, name, picks) : sequence;
    if (sheet.ok) return ok({ ...sheet.value, diagram: index, titles });
    problem ??= sheet.error;
  }
  return fail(problem ?? strings.noSuchDiagram(all.length));
}
