/**
 * A reload restores the address from when it began, but the old page lives on until the new one arrives, for seconds on
 * a slow network. So the old page stores its later address changes for the new one.
 */

import { currentHash } from '../../base/browser/page-address.ts';
import { readStored, removeStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';
import { getOpen, noteHash } from './open.ts';

const ADDRESS_CHANGES: StoredFormat = { key: 'lightcone.left', version: 1, where: 'sessionStorage' };

interface AddressChanges {
  readonly from: readonly string[];
  readonly last: string;
  readonly to: string;
  readonly entry: unknown;
  /** The same hash under another query, such as `?student=Bob`, is another visit. */
  readonly search: string;
}

/** More addresses than can be written while a page loads. */
const MAX_HASHES = 30;

/** The hashes that the current history entry has had, the latest last. */
let written: readonly string[] = [];

function hashesOfEntry(): readonly string[] {
  return written.at(-1) === currentHash() ? written : [currentHash()];
}

/** `history.replaceState`, in a way that survives a reload in progress. */
export function replaceAddress(address: string, state: object | null = null): void {
  const before = hashesOfEntry().slice(-MAX_HASHES);
  const { origin } = getOpen();
  history.replaceState(origin ? { ...state, origin } : state, '', address);
  written = [...before, currentHash()];
  noteHash();
}

/** `last`: the hash when the page began to unload, which is what Back returns to. */
export function storeAddressChanges(last: string): void {
  const changes: AddressChanges = {
    from: hashesOfEntry(),
    last,
    to: currentHash(),
    entry: history.state,
    search: location.search,
  };
  writeStored(ADDRESS_CHANGES, changes);
}

/** Called when a page is shown again: a new one, or the old one from the back/forward cache. */
export function clearAddressChanges(): void {
  removeStored(ADDRESS_CHANGES);
}

export function restoreAddress(): void {
  const {
    from,
    last,
    to,
    entry,
    search = location.search,
  }: Partial<AddressChanges> = readStored(ADDRESS_CHANGES) ?? {};
  clearAddressChanges();
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  // A user who follows a link again, or goes further back, wants that address and not its later edits.
  const isSame = load?.type === 'reload' ? from?.includes(currentHash()) : last === currentHash();
  if (isSame && search === location.search) history.replaceState(entry, '', to === currentHash() ? location.href : to);
}
