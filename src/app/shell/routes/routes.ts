/** The table of routes, and the steps of opening an address. */

import * as strings from '#strings/shell.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { kindOfLink } from '../../../core/scenario/link/link-kind.ts';
import { splitView } from '../../../core/scenario/link/link-view.ts';
import { currentId } from '../../../core/scenario/old-names.ts';
import { repairPath } from '../../../core/scenario/repair/repair-link.ts';
import { manualPlace } from '../../../prose/manual-address.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { isCatchingUp } from '../../../store/session/state.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { FIRST_RUN, firstRun } from '../../document/catalog/gallery-runs.ts';
import { writeAddress } from '../../document/open/current-run.ts';
import { NAVIGATE } from '../../document/open/navigate.ts';
import { closePageRun, hasNewHash, leaveEntry, leaveLesson, showPage } from '../../document/open/open.ts';
import type { Page } from '../../document/open/page.ts';
import { brokenPage, PLAIN_PAGES } from '../../document/open/page.ts';
import { restoreAddress } from '../../document/open/replace-address.ts';
import { keepOrigin, TOPICS_ADDRESS } from '../../document/open/trail.ts';
import { keepPlace } from '../../document/saving/left-at.ts';
import { hasStoredUndo } from '../../document/saving/undo-history.ts';
import { hasRun } from '../../document/session/empty-run.ts';
import { noteInput } from '../../document/session/input-notes.ts';
import { session } from '../../document/session/session.ts';
import { opensBelow, TopicBelow } from '../../pages/topics/lazy-below.ts';
import { returnToPlot } from '../../player/picture/opened-dot.ts';
import type { Route } from './route.ts';
import { linkRoute, openFirstRun, openGalleryPath, savedRunRoute } from './run-routes.ts';

type LoadRoute = (hash: string, parts: readonly string[]) => Route | Promise<Route>;

/** The first pattern that matches an address, without its view after `~`, decides. */
const ROUTES: readonly (readonly [RegExp, LoadRoute])[] = [
  [/^#\/workbench$/, () => openFirstRun],
  [/^#\/gallery$/, () => TOPICS_ADDRESS],
  ...PLAIN_PAGES.map((kind) => [new RegExp(`^#/${kind}(?:\\?|$)`), () => to({ kind })] as const),
  [/^#\/topic\/([^/]+)(?:\/(.+))?$/, (hash, [id = '', part]) => topicRoute(id, part, splitView(hash).view.at)],
  [/^#\/failure\/(.*)/, (_, [id = '']) => to({ kind: 'failure', id })],
  [/^#\/course\//, (hash) => to({ kind: 'course', hash: splitView(hash).path })],
  [/^#\/practice(?:\/|$)/, (hash) => to({ kind: 'practice', hash })],
  [/^#\/compare\//, compareRoute],
  [/^#\/unfinished\/(\w+)$/, async (_, [id = '']) => (await import('./draft-route.ts')).draftRoute(id)],
  [/^#\/puzzle\//, async (hash) => (await import('./puzzle-route.ts')).puzzleRoute(hash)],
  [/^#\/(?:lesson\/|write)/, async (hash) => (await import('./lesson-route.ts')).lessonRoute(splitView(hash).path)],
];

/** The first picture shows the time that a link names, unless the run needs longer than this to get there. */
const CATCH_UP_MS = 600;

/** Counts navigations, since two history entries can have the same address. */
let latest = 0;

/** Opens what the address names. `isStart`: the page has just been loaded. */
export async function openAddress(isStart: boolean): Promise<void> {
  if (isStart && !EMBEDDED) restoreAddress();
  const visit = ++latest;
  keepPlace();
  leaveEntry();
  keepOrigin();
  const hash = repairAddress();
  if (isStart && !EMBEDDED && hasStoredUndo())
    await import('../../document/saving/restore-undo.ts').then(
      ({ restoreUndo }) => restoreUndo(),
      () => {},
    );
  const saved = EMBEDDED ? undefined : await savedRunRoute(hash, (page) => loadRoute(page, isStart));
  const route = saved ?? (await loadRoute(hash, isStart));
  if (currentHash() !== hash || visit !== latest) return; // the user has navigated on
  if (typeof route === 'string') {
    history.replaceState(history.state, '', route);
    return openAddress(isStart);
  }
  closePageRun();
  leaveLesson();
  const page = route();
  if (page.kind === 'broken') noteInput();
  if (page.kind === 'workbench' && isCatchingUp(session.getState()))
    session.compute(session.getState().cursor, CATCH_UP_MS);
  showPage(page);
  if (saved !== undefined) writeAddress();
}

/** Follows navigation. A frame keeps to its run, whatever its host does. The returned function stops that. */
export function followAddress(): () => void {
  const open = () => void openAddress(false);
  const controller = new AbortController();
  addEventListener(NAVIGATE, open, { signal: controller.signal });
  if (!EMBEDDED) addEventListener('popstate', () => returnToPlot() || open(), { signal: controller.signal });
  // The address may have changed before the listener was added.
  if (!EMBEDDED && hasNewHash()) open();
  return () => controller.abort();
}

/** Repairs a damaged path in the address and returns the hash. A scenario link is repaired later, when it is decoded. */
function repairAddress(): string {
  const repaired = repairPath(currentHash());
  const isDamaged = repaired !== currentHash();
  if (isDamaged) history.replaceState(history.state, '', repaired);
  noteInput(isDamaged ? { damage: 'repaired' } : {});
  return currentHash();
}

async function loadRoute(hash: string, isStart: boolean): Promise<Route> {
  try {
    const [route, missing] = await Promise.all([
      routeOf(hash, isStart),
      loadFor(hash, needsRun(hash) ? FIRST_RUN.id : ''),
    ]);
    if (typeof route === 'string') return route;
    if (missing.length > 0) return to(brokenPage(hash, missing));
    return needsRun(hash) ? withRun(route) : route;
  } catch (error) {
    // The database of saved lessons fails with a DOMException, a missing script with a TypeError.
    return to(brokenPage(hash, error instanceof DOMException ? strings.savedWorkCannotBeRead : strings.pageNotLoaded));
  }
}

/** These addresses do not name the workbench's run, but their pages show it or have commands for it. */
function needsRun(hash: string): boolean {
  return (
    /^#\/(?:workbench|write|yours|unfinished|compare)/.test(hash) || (EMBEDDED && kindOfLink(hash).kind === 'empty')
  );
}

function withRun(open: () => Page): Route {
  return () => {
    if (!hasRun(session.getState())) {
      const { scenario, protocol } = firstRun();
      session.open(scenario, protocol);
    }
    return open();
  };
}

function routeOf(hash: string, isStart: boolean): Route | Promise<Route> {
  const link = kindOfLink(hash);
  if (link.kind === 'empty') return EMBEDDED ? openFirstRun : to({ kind: 'front' });
  if (link.kind !== 'path') return linkRoute(hash, isStart);
  for (const [pattern, load] of ROUTES) {
    const parts = pattern.exec(splitView(hash).path)?.slice(1);
    if (parts !== undefined) return load(hash, parts);
  }
  const place = manualPlace(hash);
  return place === undefined ? () => openGalleryPath(link.path, hash) : to({ kind: 'manual', place });
}

function to(page: Page): Route {
  return () => page;
}

async function topicRoute(id: string, part: string | undefined, at: TrueTime | undefined): Promise<Route> {
  if (opensBelow(part)) await TopicBelow.preload();
  return to({ kind: 'topic', id: currentId(id), part, ...(at !== undefined && { at }) });
}

async function compareRoute(hash: string): Promise<Route> {
  const open = await (await import('../../tools/compare/compare.ts')).readCompared(hash);
  return () => {
    const problems = open();
    session.stop();
    return problems.length > 0 ? brokenPage(hash, problems) : { kind: 'compare' };
  };
}
