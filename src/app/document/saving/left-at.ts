/** Where each saved run was left. It is no part of the record, so looking at a run never changes that. */
import { type LinkView, splitView, withView } from '../../../core/scenario/link/link-view.ts';
import { keep, keptJson, PLACE_PREFIX } from '../../base/browser/storage.ts';
import { currentEntry, type Entry, shownPairs } from '../open/current-run.ts';
import { getOpen, showsRun } from '../open/open.ts';

type LeftAt = Partial<Pick<Entry, 'at' | 'isPaused' | 'view' | 'pane'>> & { readonly link: LinkView };

export function keepPlace(): void {
  const entry = currentEntry();
  if (entry === null || !showsRun(getOpen())) return;
  const { run, ...place } = entry;
  keep(`${PLACE_PREFIX}${run}.v1`, JSON.stringify({ ...place, link: withView('', shownPairs()) }));
}

export function placeOf(id: string): LeftAt {
  const stored: Partial<Entry> & { readonly link?: unknown } = keptJson(`${PLACE_PREFIX}${id}.v1`) ?? {};
  return { ...stored, link: splitView(String(stored.link)).view };
}
