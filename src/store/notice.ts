/** The message about the user's last action. */

export const OFFER_UNDO = 'undo';
export const OFFER_RESTART = 'restart';

export interface Notice {
  readonly text: string;
  /** The button beside the text. */
  readonly offers: typeof OFFER_UNDO | typeof OFFER_RESTART | undefined;
  /** The page shows the change itself, so the text is only for screen readers. */
  readonly isSpokenOnly?: boolean;
  /** A counter, so that a repeated text is shown again. */
  readonly number: number;
}

export function nextNotice(before: Notice | undefined, text: string, offers?: Notice['offers']): Notice {
  return { text, offers, number: (before?.number ?? 0) + 1 };
}
