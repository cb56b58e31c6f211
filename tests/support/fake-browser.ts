/** Several tabs of one browser in Node, whose pages save their runs and can be reloaded. */
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { setTitle } from '../../src/store/edits.ts';
import { createTab, FakeStorage, goTo, lookAt, type Tab } from './fake-tab.ts';

/** The page's code as a tab has it after loading. */
export async function load(tab: Tab, type = 'reload') {
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as PerformanceNavigationTiming]);
  leave(tab);
  lookAt(tab);
  vi.resetModules();
  const address = await import('../../src/app/shell/routes/routes.ts');
  const { session } = await import('../../src/app/document/session/session.ts');
  const { currentPage } = await import('../../src/app/document/open/open.ts');
  const { NAVIGATE } = await import('../../src/app/document/open/navigate.ts');
  const { keepAddress } = await import('../../src/app/document/navigation/keep-address.ts');
  const opening = await import('../../src/app/document/navigation/open-run.ts');
  const keeping = await import('../../src/app/document/saving/autosave.ts');
  const { allRuns } = await import('../../src/app/document/saving/runs-database.ts');
  await address.openAddress(true);
  stops.set(tab, keepAddress());
  addEventListener(NAVIGATE, () => void address.openAddress(false));
  return {
    ...address,
    ...opening,
    session,
    currentPage,
    title: () => session.getState().simulation.scenario.title,
    edit: async (title: string) => {
      lookAt(tab);
      session.edit(setTitle(title), 'rename');
      await keeping.flushUnsavedRuns();
      // What waits for a quiet moment is written before another tab is looked at.
      tab.fire('pagehide');
    },
    visit: async (hash: string) => {
      lookAt(tab);
      goTo(tab, hash);
      await address.openAddress(false);
    },
    saved: () => keeping.flushUnsavedRuns().then(allRuns),
    kept: async () => (await allRuns()).map(({ title }) => title),
  };
}

/** As on a page without a secure connection. */
export function withoutLocks(tab: Tab): Tab {
  return { ...tab, globals: { ...tab.globals, navigator: {} } };
}

export let taken: Set<string>;
const stops = new Map<Tab, () => void>();

/** A duplicate of `like`, or else a tab at the workbench. */
export function newTab(like?: Tab): Tab {
  const tab = createTab(taken, like);
  if (like === undefined) tab.entries.splice(0, 1, { state: null, url: new URL('http://localhost/#/workbench') });
  return tab;
}

/** The page in a tab ends, as with a reload. */
function leave(tab: Tab): void {
  stops.get(tab)?.();
  tab.unload();
}

export function startBrowser(): void {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('localStorage', new FakeStorage());
  taken = new Set();
  // Runs are listed by the time of their last edit, and no hand makes two within a millisecond.
  let now = Date.now();
  vi.spyOn(Date, 'now').mockImplementation(() => ++now);
}

export function closeBrowser(): void {
  for (const tab of stops.keys()) leave(tab);
  stops.clear();
  vi.unstubAllGlobals().restoreAllMocks();
}
