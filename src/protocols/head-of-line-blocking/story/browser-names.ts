/** How a sentence tells the browsers of a run apart. */
import { say, type Words } from '#say';
import { count, type ProcessId, stateIn, statesIn, type World } from '../../toolkit.ts';
import { type Browser, browser } from '../algorithm/browser.ts';
import { VERSIONS } from '../algorithm/messages.ts';

/** The browser's HTTP version. If another that has loaded a page has the same, its connections or its name are added. */
export function versionAt(world: World, client: ProcessId): Words {
  const state = stateIn(browser, world, client);
  if (state === undefined) return client;
  const name = VERSIONS[state.version];
  const alike = statesIn(browser, world).filter(({ version, load }) => version === state.version && load > 0);
  if (alike.length <= 1) return name;
  const way = wayOf(state);
  return alike.filter((one) => wayOf(one) === way).length === 1 ? say`${name} with ${way}` : say`${name} at ${client}`;
}

export function wayOf({ version, pipelines, connections, resources }: Browser): string {
  if (version !== 'http1') return VERSIONS[version];
  return count(Math.min(connections, resources), pipelines ? 'pipeline' : 'connection');
}
