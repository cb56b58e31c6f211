/** The channel between one tab's presentation and its speaker notes window. */
import { newId } from '../../base/browser/new-id.ts';

/** The id of this presentation. The notes window receives it in its address. */
export const PRESENTATION: string = new URLSearchParams(location.search).get('notes') ?? nameWindow();

export function openChannel(): BroadcastChannel {
  return new BroadcastChannel(`lightcone.presenter.${PRESENTATION}`);
}

/**
 * Keeps the id in `window.name`, which survives a reload, so that the notes stay connected. A duplicated tab inherits
 * the name, so any other kind of navigation gets a new id.
 */
function nameWindow(): string {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]; // by entry type
  if (navigation?.type !== 'reload' || window.name === '') window.name = newId();
  return window.name;
}
