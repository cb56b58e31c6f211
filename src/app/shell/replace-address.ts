/**
 * A reload brings back the address with which it began, though the page lives on until the next one has come, on a slow
 * line for seconds. So a page leaves word of what has become of its address.
 */
import { keep, kept } from './storage.ts';

const LEFT = 'lightcone.left';
/** More addresses than are written while a page is fetched. */
const REMEMBERED = 30;

/** What one entry of the browser's history has said, the latest last. */
let written: readonly string[] = [];

function hashesOfEntry(): readonly string[] {
  return written.at(-1) === location.hash ? written : [location.hash];
}

/** `history.replaceState`, so that it outlasts a reload that is under way. */
export function replaceAddress(address: string, state: unknown = null): void {
  const before = hashesOfEntry().slice(-REMEMBERED);
  history.replaceState(state, '', address);
  written = [...before, location.hash];
}

export function leaveAddress(): void {
  keep(LEFT, JSON.stringify({ from: hashesOfEntry(), to: location.hash, entry: history.state }), 'sessionStorage');
}

export function takeUpAddress(): void {
  const { from, to, entry } = JSON.parse(kept(LEFT, 'sessionStorage') ?? '{}');
  keep(LEFT, null, 'sessionStorage');
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // Who follows a link once more means the link, not what was made of it.
  if (load?.type !== 'navigate' && from?.includes(location.hash)) history.replaceState(entry, '', to);
}
