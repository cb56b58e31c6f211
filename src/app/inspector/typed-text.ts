/** What was typed as a scenario and is not its text yet. It outlasts tabs, edits, other runs and a reload. */
import { create } from 'zustand';
import type { Problem } from '../../base/result.ts';
import { session } from '../shell/session.ts';
import { keep, kept } from '../shell/storage.ts';
import { applyText } from './apply-text.ts';

interface Typed {
  readonly text: string;
  readonly problems: readonly Problem[];
  /** The text of the run when the typing began. */
  readonly base: string;
  /** Which of the session's runs it was typed for; undefined: one from before a reload. */
  readonly opening: number | undefined;
  /** It parses, and the run is about to have it. */
  readonly taken: boolean;
}

const KEY = 'lightcone.typed';

export const useTyped = create<{ readonly typed: Typed | undefined }>(() => {
  const text = kept(KEY, 'sessionStorage');
  return { typed: text === null ? undefined : { text, problems: [], base: '', opening: undefined, taken: false } };
});

function setTyped(typed: Typed | undefined): void {
  useTyped.setState({ typed });
  keep(KEY, typed === undefined || typed.taken ? null : typed.text, 'sessionStorage');
}

/** `printed`: the text of the run in hand. */
export function typeText(text: string, printed: string): void {
  const { opening } = session.getState();
  const { typed } = useTyped.getState();
  const { base, problems } = typed?.opening === opening && !typed.taken ? typed : { base: printed, problems: [] };
  setTyped(text === printed ? undefined : { text, problems, base, opening, taken: false });
}

export function discardTyped(): void {
  setTyped(undefined);
}

/** The field shows the run's own text again, where that is what was typed. */
export function forgetTaken(): void {
  if (useTyped.getState().typed?.taken) discardTyped();
}

export async function applyTyped(): Promise<void> {
  const { typed } = useTyped.getState();
  if (typed?.opening !== session.getState().opening) return;
  // What is typed while it is read is another text.
  const settle = (next: Typed | undefined) => useTyped.getState().typed?.text === typed.text && setTyped(next);
  await applyText(typed.text, {
    onProblems: (problems) => settle({ ...typed, problems, taken: problems.length === 0 }),
    onSame: () => settle(undefined),
  });
}
