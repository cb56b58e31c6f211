/** Full-screen handling for presentations: the Escape key and the notes window. */

import { pageAddress } from '../../base/browser/page-address.ts';
import { stopPresenting, usePresenting } from '../../document/open/presenting.ts';
import { closePath, closePopover, openDialog, useUi } from '../../document/session/ui.ts';
import { PRESENTATION } from './channel.ts';

/** While true, leaving full screen is treated as a press of Escape. */
let isFullScreen = false;

/** Handles Escape: closes the topmost overlay, or ends the presentation if there is none. */
export function closeTop(): void {
  const { blank, code, pen } = usePresenting.getState();
  const { dialog, popover, path } = useUi.getState();
  if (dialog !== undefined) openDialog(undefined);
  else if (popover !== undefined) closePopover();
  else if (blank) usePresenting.setState({ blank: false });
  else if (code) usePresenting.setState({ code: false });
  else if (pen) usePresenting.setState({ pen: false });
  else if (path) closePath();
  else stopPresenting();
}

/** In full screen, browsers consume Escape, so watch for the exit instead. The returned function stops listening. */
export function followFullScreen(): () => void {
  const onChange = () => {
    if (document.fullscreenElement) lockEscape();
    else if (isFullScreen) {
      isFullScreen = false;
      closeTop();
    }
  };
  if (document.fullscreenElement) lockEscape();
  else isFullScreen = false;
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
}

/** With the Keyboard Lock API, Escape reaches the page and does not leave full screen. Holding the key still does. */
function lockEscape(): void {
  isFullScreen = true;
  const { keyboard } = navigator as Navigator & { readonly keyboard?: { lock?(keys: string[]): Promise<void> } };
  keyboard?.lock?.(['Escape']).catch(() => {}); // refused: the first Escape leaves full screen, and closes what is on top
}

export function openNotes(): void {
  isFullScreen = false; // opening a window leaves full screen, which must not end the presentation
  window.open(pageAddress(`?notes=${PRESENTATION}`), `lightcone-notes-${PRESENTATION}`, 'width=760,height=640');
}
