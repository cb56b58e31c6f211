/** Opens a sequence diagram as a sheet. The tab keeps its text, so that another branch can be drawn after a reload too. */

import * as v from 'valibot';
import * as strings from '#strings/sequence.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { kindOf } from '../../../interop/file-kind.ts';
import { MAX_SEQUENCE_BYTES } from '../../../interop/sequences/read-sequences.ts';
import { type ReadSheet, readSheet, type SheetSource } from '../../../interop/sequences/sheet/read-sheet.ts';
import { problemText } from '../../../store/in-english.ts';
import { readFile } from '../../../store/read-file.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { readStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';
import { session } from '../session/session.ts';
import { openText } from './open-text.ts';

const STORED: StoredFormat = { key: 'lightcone.sequence', version: 1, where: 'sessionStorage' };

const storedSource = v.object({
  name: v.string(),
  text: v.string(),
  diagram: v.optional(v.number()),
  picks: v.optional(v.record(v.string(), v.number())),
});

export async function openSequenceFile(file: File): Promise<void> {
  if (file.size > MAX_SEQUENCE_BYTES)
    return session.tell(strings.isTooLarge(file.name, MAX_SEQUENCE_BYTES / 1_000_000));
  const text = await readFile(file);
  return text.ok ? openSequence({ name: file.name, text: text.value }) : session.tell(text.error);
}

/** For a text that was given as a scenario. Returns whether a sheet was opened. */
export async function openIfSequence(text: string): Promise<boolean> {
  const { opening } = session.getState();
  if (kindOf(text) === 'sequence') await openSequence({ name: strings.pasted, text });
  return session.getState().opening !== opening;
}

/** Each branch is a new run, so the edits of the one before stay in *Your runs*. */
export async function openSequence(source: SheetSource): Promise<void> {
  const sheet = readSheet(source);
  if (!sheet.ok) return session.tell(strings.notOpened(source.name, sheet.error));
  writeStored(STORED, { ...source, diagram: sheet.value.diagram });
  const [problem] = await openText(sheet.value.text, { view: DIAGRAM_FIGURE });
  if (problem !== undefined) session.tell(strings.notOpened(source.name, problemText(problem)));
}

/** undefined: the run is not that of the last diagram opened in this tab. */
export function sourceOf({
  title,
  notes,
}: Pick<Scenario, 'title' | 'notes'>): { readonly source: SheetSource; readonly sheet: ReadSheet } | undefined {
  const source = v.safeParse(storedSource, readStored(STORED));
  if (!source.success) return undefined;
  const sheet = readSheet(source.output);
  return sheet.ok && sheet.value.title === title && sheet.value.notes === notes
    ? { source: source.output, sheet: sheet.value }
    : undefined;
}
