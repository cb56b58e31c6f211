/** Maps keys to commands, except in text fields. Single-letter keys can be switched off. */

import { spaceKey } from '#strings/shell.ts';
import { own } from '../../../core/base/own.ts';
import { isField, usesKey } from '../../base/controls/focused-control.ts';
import { getOpen } from '../../document/open/open.ts';
import { useUi } from '../../document/session/ui.ts';
import { commands, isAvailable } from './commands.ts';

export function listenForKeys(): void {
  const onKey = (event: KeyboardEvent) => {
    if (event.defaultPrevented || event.altKey) return;
    const { dialog, letterKeys } = useUi.getState();
    const mod = event.ctrlKey || event.metaKey;
    if (dialog !== undefined || (isField(event.target) && !(mod && event.key.toLowerCase() === 'k'))) return;
    const plain = event.key.length === 1 && event.key !== ' ' && !mod;
    if (plain && (!letterKeys || isNewcomerTyping(event))) return;
    if (!mod && usesKey(event.target, event.key)) return;
    const name = event.key.length === 1 ? event.key.toLowerCase() : event.key;
    const shift = event.shiftKey && (mod || event.key.length > 1) ? 'Shift+' : '';
    const command = commands.find(({ keys }) => keys.includes(`${mod ? 'Mod+' : ''}${shift}${name}`));
    if (command === undefined || !isAvailable(command)) return;
    if (command.group === 'playback' && !plain && isScrolledPastThePlayer()) return;
    event.preventDefault();
    command.run();
  };
  addEventListener('keydown', onKey);
}

/** On the front page, letters that are typed before anything was pressed are more likely a search than commands. */
function isNewcomerTyping({ key, target }: KeyboardEvent): boolean {
  const { page, isPresenting } = getOpen();
  return (
    page.kind === 'front' && !isPresenting && key !== '?' && target instanceof Element && target.matches('body, main')
  );
}

/** Space, Home and the page keys then scroll the page. */
function isScrolledPastThePlayer(): boolean {
  return (document.querySelector('[data-after]')?.getBoundingClientRect().top ?? innerHeight) < innerHeight / 2;
}

const KEY_NAMES: Readonly<Record<string, string>> = { ' ': spaceKey, ArrowLeft: '←', ArrowRight: '→' };

/** Formats a key such as `Mod+Shift+z` for this platform. */
export function showKey(key: string): string {
  const mac = navigator.platform.startsWith('Mac');
  return key
    .split(/\+(?=.)/)
    .map((part) =>
      part === 'Mod' ? (mac ? '⌘' : 'Ctrl') : (own(KEY_NAMES, part) ?? (part.length === 1 ? part.toUpperCase() : part)),
    )
    .join(' ');
}
