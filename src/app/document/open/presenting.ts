/** The state of presentation mode. */

import { create } from 'zustand';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { session } from '../session/session.ts';
import { closePopover } from '../session/ui.ts';
import { useLesson } from './open-lesson.ts';

interface Presenting {
  readonly on: boolean;
  /** The inspector is shown beside the figure. */
  readonly details: boolean;
  /** The screen is blacked out. */
  readonly blank: boolean;
  /** The link of the run fills the screen as a QR code. */
  readonly code: boolean;
  /** Dragging draws on the figure. */
  readonly pen: boolean;
}

export const usePresenting = create<Presenting>(() => ({
  on: false,
  details: false,
  blank: false,
  code: false,
  pen: false,
}));

/** Starts presenting. Outside a lesson, a playing run is paused and rewound. */
export function present(): void {
  if (EMBEDDED) return; // a frame shows no presentation, and must go on saving answers
  closePopover();
  if (useLesson.getState().open === undefined && session.getState().playing) {
    session.play(false);
    session.seek(0);
  }
  session.setState({ notice: undefined });
  usePresenting.setState({ on: true, blank: false, code: false });
  document.documentElement.requestFullscreen?.()?.catch(() => {}); // if denied, present in the window
}

export function stopPresenting(): void {
  usePresenting.setState({ on: false, blank: false, code: false, pen: false });
  if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
}
