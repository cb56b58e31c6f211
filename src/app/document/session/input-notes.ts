/** Notes about the link or the file that was opened last. */
import { create } from 'zustand';
import type { Problem } from '../../../core/base/result.ts';
import type { LinkDamage } from '../../../core/scenario/link/read-link.ts';

export interface InputNotes {
  readonly damage?: LinkDamage | undefined;
  readonly warnings?: readonly Problem[] | undefined;
}

export const useInputNotes = create<{ readonly notes: InputNotes | undefined }>(() => ({ notes: undefined }));

/** Replaces the notes. Without any, the banner is hidden. */
export function noteInput(notes: InputNotes = {}): void {
  const isEmpty = notes.damage === undefined && (notes.warnings ?? []).length === 0;
  useInputNotes.setState({ notes: isEmpty ? undefined : notes });
}
