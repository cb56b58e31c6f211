/** The channel between one tab's presentation and its window of notes. */
import { newId } from '../../base/browser/new-id.ts';

/** The window of notes has it in its address. */
export const PRESENTATION: string = new URLSearchParams(location.search).get('notes') ?? nameWindow();

export function openChannel(): BroadcastChannel {
  return new BroadcastChannel(`lightcone.presenter.${PRESENTATION}`);
}

/** The name survives a reload, so the notes stay connected. A duplicated tab has it too, and needs its own. */
function nameWindow(): string {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]; // as asked for
  if (navigation?.type !== 'reload' || window.name === '') window.name = newId();
  return window.name;
}
