/** The message about the user's last action. */

export interface Notice {
  readonly text: string;
  /** Whether the notice offers Undo. */
  readonly undoable: boolean;
  /** The page shows the change itself, so the text is only for screen readers. */
  readonly isSpokenOnly?: boolean;
  /** A counter, so that a repeated text is shown again. */
  readonly number: number;
}

export function nextNotice(before: Notice | undefined, text: string, undoable = false): Notice {
  return { text, undoable, number: (before?.number ?? 0) + 1 };
}
