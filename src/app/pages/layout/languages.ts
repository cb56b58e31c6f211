/** Switching the language. The page loads one at its start (docs/dev/adr/languages.md). */

import { fetchLanguage } from '#language';
import { languageNotLoaded } from '#strings/commands.ts';
import { keep } from '../../base/browser/storage.ts';
import { captureReloadState, reloadAt } from '../../document/open/place.ts';
import { session } from '../../document/session/session.ts';

/** The native name, capitalized: `Español`. */
export function ownName(language: string): string {
  const name = new Intl.DisplayNames([language], { type: 'language' }).of(language) ?? language;
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1);
}

/** Reloads the page in another language, at the same place, and remembers the choice. */
export async function switchLanguage(language: string): Promise<void> {
  try {
    await fetchLanguage(language);
  } catch {
    // The offline copy has only the language in use.
    return session.tell(languageNotLoaded);
  }
  keep('lightcone.language', language);
  const address = new URL(location.href);
  if (address.searchParams.has('lang')) {
    address.searchParams.delete('lang');
    history.replaceState(history.state, '', address);
  }
  reloadAt(captureReloadState());
}
