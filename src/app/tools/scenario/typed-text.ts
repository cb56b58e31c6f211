/** The scenario text that is typed and not applied yet. */

import { create } from 'zustand';
import * as strings from '#strings/scenario.ts';
import { ok, type Problem } from '../../../core/base/result.ts';
import { normalScenario } from '../../../core/scenario/normal.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { parseNewScenario } from '../../../core/scenario/text-or-json.ts';
import { isAnotherRun, newLineage } from '../../../store/lineage.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { type Draft, dropDraft, heldDraft, holdDraft } from '../../base/browser/drafts.ts';
import { readTyped } from '../../document/catalog/read-typed.ts';
import { keepRunDraft, runField } from '../../document/open/run-drafts.ts';
import { session } from '../../document/session/session.ts';

interface Typed {
  readonly text: string;
  readonly problems: readonly Problem[];
  /** The text of the run when the typing began. */
  readonly base: string;
  /** Which of the session's runs it was typed for. */
  readonly opening: number;
  /** The draft is valid and about to be applied. */
  readonly taken: boolean;
}

/** By `opening`, since a run that was set aside returns with its text. */
export const useTyped = create<Readonly<Record<number, Typed | undefined>>>(() => ({}));

/** The warnings for the last applied text. They are valid while the run's text equals `text`. */
export const useWarnings = create<{ readonly text: string; readonly warnings: readonly Problem[] }>(() => ({
  text: '',
  warnings: [],
}));

const typedNow = (): Typed | undefined => useTyped.getState()[session.getState().opening];

/** `printed` is the current run's text. */
export function typeText(text: string, printed: string): void {
  if (text === printed) return discardTyped();
  const { opening } = session.getState();
  const typed = typedNow();
  const { base, problems } = typed !== undefined && !typed.taken ? typed : { base: printed, problems: [] };
  keepRunDraft(runField('text'), text);
  useTyped.setState({ [opening]: { text, problems, base, opening, taken: false } });
}

/** The latest of these drafts that is not in the field. */
export function earlierDraft(drafts: readonly Draft[]): Draft | undefined {
  const shown = heldDraft(runField('text'));
  return drafts.find(({ id, text }) => id !== shown?.id && text !== shown?.text);
}

/** Puts a draft into the field. If it was typed for another run, it is not applied on blur. */
export function showDraft(draft: Draft): void {
  const { opening } = session.getState();
  holdDraft(draft, runField('text'));
  const base = draft.run?.text ?? '';
  useTyped.setState({ [opening]: { text: draft.text, problems: [], base, opening, taken: false } });
}

export function discardTyped(): void {
  discardOf(session.getState().opening);
}

function discardOf(opening: number): void {
  dropDraft(runField('text', opening));
  useTyped.setState({ [opening]: undefined });
}

/** Once the text has been applied, the field shows the run's text again. */
export function clearAppliedDraft(): void {
  if (typedNow()?.taken) discardTyped();
}

export async function applyTyped(): Promise<void> {
  const typed = typedNow();
  if (typed === undefined) return;
  const { opening, text } = typed;
  // Ignore the result if the user has typed more in the meantime.
  const isCurrent = () => useTyped.getState()[opening]?.text === text;
  const read = await readTyped(text, parseNewScenario);
  if (!isCurrent()) return;
  if (!read.ok) useTyped.setState({ [opening]: { ...typed, problems: read.error, taken: false } });
  else if (session.getState().opening === opening) apply(typed, read.value, read.value.warnings);
  if (!useTyped.getState()[opening]?.problems.length) return;
  const { openIfSequence } = await import('../../document/navigation/open-sequence.ts');
  if ((await openIfSequence(text)) && isCurrent()) discardOf(opening);
}

/** Makes the text one undoable edit, unless it says what the run's text says. */
function apply(typed: Typed, read: Subject, warnings: readonly Problem[]): void {
  const { opening } = typed;
  const { scenario, protocol } = session.getState().simulation;
  // Changed code yields a different protocol.
  const other = read.protocol;
  const normal = other === protocol ? normalScenario(read.scenario, other) : ok(read.scenario);
  useTyped.setState({ [opening]: { ...typed, problems: normal.ok ? [] : normal.error, taken: normal.ok } });
  if (!normal.ok) return;
  dropDraft(runField('text', opening));
  const text = printCommented(normal.value, other);
  useWarnings.setState({ warnings, text });
  if (text === printCommented(scenario, protocol)) return discardOf(opening);
  const isAnother = isAnotherRun({ scenario, protocol }, { scenario: normal.value, protocol: other });
  const lineage = isAnother ? newLineage() : session.getState().lineage;
  if (other === protocol)
    session.edit(() => ({ comments: [], ...normal.value }), strings.editTheText, { isExact: true, lineage });
  else session.replace(normal.value, other, strings.editTheText, { lineage });
}
