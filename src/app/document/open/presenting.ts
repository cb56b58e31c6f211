/** The state of presentation mode. */

import { create } from 'zustand';
import { isPastEnd } from '../../../store/live.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { session } from '../session/session.ts';
import { closePath, closePopover } from '../session/ui.ts';
import { getOpen, setPresenting, subscribeToOpen } from './open.ts';

interface Presenting {
  /** The inspector is shown beside the figure. */
  readonly details: boolean;
  /** The screen is blacked out. */
  readonly blank: boolean;
  /** The history and the settings stand beside the picture. */
  readonly history: boolean;
  /** The link of the run fills the screen as a QR code. */
  readonly code: boolean;
  /** Dragging draws on the figure. */
  readonly pen: boolean;
}

export const usePresenting = create<Presenting>(() => ({
  details: false,
  history: false,
  blank: false,
  code: false,
  pen: false,
}));

/** Starts presenting. Outside a lesson, a prepared run that plays is paused and rewound. One that has gone on keeps running. */
export function present(): void {
  if (EMBEDDED) return; // a frame shows no presentation, and must go on saving answers
  closePopover();
  closePath();
  const { playing, pausesAtEnd, simulation } = session.getState();
  if (getOpen().lesson === undefined && playing && pausesAtEnd && !isPastEnd(simulation)) session.stop(0);
  session.tell(undefined);
  usePresenting.setState({ blank: false, code: false, pen: false });
  setPresenting(true);
  document.documentElement.requestFullscreen?.()?.catch(() => {}); // if denied, present in the window
}

export const stopPresenting = (): void => setPresenting(false);

subscribeToOpen((now, before) => {
  if (before.isPresenting && !now.isPresenting && document.fullscreenElement) document.exitFullscreen().catch(() => {});
});
