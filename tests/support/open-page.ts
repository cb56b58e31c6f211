/** The page in Node, without its views: what an address opens, and what a lesson does. */
import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { createTab, FakeStorage, goTo, lookAt } from './fake-tab.ts';

/** A fresh copy of the page's code in a new browser, whose `localStorage` holds `stored`. `window`: what a course adds to it. */
export async function openPage(stored = {}, search = '', window: object = {}) {
  const tab = createTab(new Set());
  tab.entries.push({ state: null, url: new URL(`http://localhost/${search}`) });
  lookAt(tab);
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('localStorage', Object.assign(new FakeStorage(), stored));
  vi.stubGlobal('window', Object.assign(window, { parent: window, ...window }));
  vi.resetModules();
  const { openAddress } = await import('../../src/app/shell/routes/routes.ts');
  const { session } = await import('../../src/app/document/session/session.ts');
  const { currentPage } = await import('../../src/app/document/open/open.ts');
  const { getOpen } = await import('../../src/app/document/open/open.ts');
  const { runToEnd } = await import('../../src/core/sim/engine/simulation.ts');
  const { traceHash } = await import('../../src/core/sim/trace-json.ts');
  await openAddress(true);
  const outcomeOf = ({ scenario, protocol }: ReturnType<typeof runToEnd>) => {
    const { trace, verdicts } = runToEnd(scenario, protocol);
    const held = Object.fromEntries(verdicts.map(({ claim, holds }) => [claim, holds]));
    return { hash: traceHash(trace), events: trace.length, verdicts: held };
  };
  return {
    tab,
    session,
    outcomeOf,
    outcome: () => outcomeOf(session.getState().simulation),
    lesson: () => getOpen().lesson,
    /** Gives the kind of page that opens. */
    visit: async (link: string) => {
      goTo(tab, link);
      await openAddress(false);
      return currentPage().kind;
    },
  };
}
