/** Drafts of the scenario text that are not applied yet. They survive tab switches, edits, other runs and reloads. */
import { create } from 'zustand';
import type { Problem } from '../../../core/base/result.ts';
import { keep, kept } from '../../base/browser/storage.ts';
import { session } from '../../document/session/session.ts';
import { applyText } from './apply-text.ts';
import { migrateCodeDraft, TEXTS_KEY } from './unfinished.ts';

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

interface Texts {
  readonly typed: Typed | undefined;
  /** Earlier unapplied drafts, oldest first. */
  readonly aside: readonly string[];
}

/** Separates drafts in storage. No scenario contains it. */
const SEPARATOR = '\0';
/** A draft can be 256 KiB, and sessionStorage holds 5 MB. */
const MAX_EARLIER_DRAFTS = 8;

export const useTyped = create<Texts>(() => {
  migrateCodeDraft();
  return { typed: undefined, aside: kept(TEXTS_KEY, 'sessionStorage')?.split(SEPARATOR) ?? [] };
});

/** The warnings for the last applied text. They are valid while the run's canonical text equals `text`. */
export const useWarnings = create<{ readonly text: string; readonly warnings: readonly Problem[] }>(() => ({
  text: '',
  warnings: [],
}));

function setTyped(typed: Typed | undefined, aside = useTyped.getState().aside): void {
  useTyped.setState({ typed, aside: aside.slice(-MAX_EARLIER_DRAFTS) });
  const texts = unapplied(useTyped.getState());
  keep(TEXTS_KEY, texts.length === 0 ? null : texts.join(SEPARATOR), 'sessionStorage');
}

/** The unapplied drafts, oldest first. With `opening`, omits the draft that is in that run's field. */
export function unapplied({ typed, aside }: Texts, opening?: number): readonly string[] {
  return typed === undefined || typed.taken || typed.opening === opening ? aside : [...aside, typed.text];
}

/** `printed` is the current run's text. */
export function typeText(text: string, printed: string): void {
  const { opening } = session.getState();
  const texts = useTyped.getState();
  const { typed } = texts;
  const { base, problems } = typed?.opening === opening && !typed.taken ? typed : { base: printed, problems: [] };
  setTyped(text === printed ? undefined : { text, problems, base, opening, taken: false }, unapplied(texts, opening));
}

/** Swaps the latest earlier draft into the field. It was typed for another run, so it is not applied on blur. */
export function restoreEarlierDraft(): void {
  const { opening } = session.getState();
  const text = unapplied(useTyped.getState(), opening).at(-1);
  if (text === undefined) return;
  const others = unapplied(useTyped.getState()).filter((other) => other !== text);
  setTyped({ text, problems: [], base: '', opening, taken: false }, others);
}

/** Discards the draft in the field or, if there is none, the latest earlier draft. */
export function discardTyped(): void {
  const { typed, aside } = useTyped.getState();
  setTyped(undefined, typed === undefined ? aside.slice(0, -1) : aside);
}

/** Discards the draft once it has been applied, so that the field shows the run's text again. */
export function clearAppliedDraft(): void {
  if (useTyped.getState().typed?.taken) discardTyped();
}

export async function applyTyped(): Promise<void> {
  const { typed } = useTyped.getState();
  if (typed?.opening !== session.getState().opening) return;
  // Ignore the result if the user has typed more in the meantime.
  const settle = (next: Typed | undefined) => useTyped.getState().typed?.text === typed.text && setTyped(next);
  await applyText(typed.text, {
    onProblems: (problems) => settle({ ...typed, problems, taken: problems.length === 0 }),
    onWarnings: (warnings, text) => useWarnings.setState({ warnings, text }),
    onSame: () => settle(undefined),
  });
  if (!useTyped.getState().typed?.problems.length) return;
  const { openIfSequence } = await import('../../document/navigation/open-sequence.ts');
  if (await openIfSequence(typed.text)) settle(undefined);
}
