/** Routing: opens what the address names, and writes the current run into the address. */

import * as strings from '#strings/shell.ts';
import { present } from '../../../core/base/assert.ts';
import type { Problem } from '../../../core/base/result.ts';
import { encodeLink, fitsInLink } from '../../../core/scenario/link.ts';
import { kindOfLink } from '../../../core/scenario/link-kind.ts';
import { splitView } from '../../../core/scenario/link-view.ts';
import type { decodeLink } from '../../../core/scenario/read-link.ts';
import { repairPath } from '../../../core/scenario/repair-link.ts';
import type { Scenario } from '../../../core/sim/scenario.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded, protocolOf, taskOf } from '../../../protocols/loading.ts';
import { currentId } from '../../../protocols/registry.ts';
import { manualPlace } from '../../base/addresses/manual-address.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { mayHaveRuns } from '../../base/browser/storage.ts';
import { BLANK_SHEET, openGalleryRun } from '../catalog/gallery-runs.ts';
import { returnSession, subscribeToWorkbench, workbenchState } from '../open/borrowed-session.ts';
import {
  currentAddress,
  currentEntry,
  currentLink,
  currentRunId,
  type Entry,
  writeAddress,
} from '../open/current-run.ts';
import { leaveLesson } from '../open/open-lesson.ts';
import { currentPage, hasNewHash, PLAIN_PAGES, pageBeforeLog, show, WORKBENCH } from '../open/page.ts';
import { usePresenting } from '../open/presenting.ts';
import { clearAddressChanges, restoreAddress, storeAddressChanges } from '../open/replace-address.ts';
import { TOPICS_ADDRESS, useTrail } from '../open/trail.ts';
import { noteEdits, stashUnsaved, unsaved } from '../saving/edited.ts';
import { keepRuns, saveCurrentRun } from '../saving/keep-runs.ts';
import { noteInput } from '../session/input-notes.ts';
import { openAtMoment, startRun } from '../session/playing.ts';
import { firstRun, session } from '../session/session.ts';
import { showLinkView } from '../session/timeline-view.ts';
import { showView, useUi } from '../session/ui.ts';

/** Opens the last edited run, or else the gallery's first. */
const WORKBENCH_ADDRESS = '#/workbench';

/** Debounce before an edit is written into the address. */
const DEBOUNCE_MS = 300;

/** Whether a run has been opened since the page was loaded. */
let hasOpenedRun = false;
/** The scenario that `openFirst` opened last. */
let firstScenario: Scenario | undefined;

/** Opens what the address names. */
export async function openAddress(start: boolean): Promise<void> {
  if (start && !EMBEDDED) restoreAddress();
  const hash = repairAddress();
  const left = start ? undefined : pageBeforeLog(hash);
  if (left !== undefined) return show(left);
  const earlier = start && !EMBEDDED && kindOfLink(hash).kind !== 'empty' && (await mayHaveRuns());
  if (!EMBEDDED && (await openSaved(hash, start))) return;
  const [route, missing] = await Promise.all([prepareRoute(hash), loadFor(hash)]);
  if (location.hash !== hash) return; // the user has navigated on
  if (route.instead !== undefined) {
    history.replaceState(null, '', route.instead);
    return openAddress(start);
  }
  const problems = [...route.problems, ...missing];
  if (problems.length > 0) return showBroken(hash, problems);
  openHash(hash, start, earlier, route);
}

/** Repairs a damaged path in the address and returns the hash. A scenario link is repaired later, when it is decoded. */
function repairAddress(): string {
  const repaired = repairPath(location.hash);
  const isDamaged = repaired !== location.hash;
  if (isDamaged) history.replaceState(history.state, '', repaired);
  noteInput(isDamaged ? { damage: 'repaired' } : {});
  return location.hash;
}

/**
 * Opens the saved run that the address refers to; for the workbench's own address, the last edited run. False: there
 * is none.
 */
async function openSaved(hash: string, start: boolean): Promise<boolean> {
  const entry: Entry | null = history.state;
  // A lesson opens the learner's run itself.
  if (entry?.step !== undefined) return false;
  const named = /^#\/yours\/(\w+)$/.exec(hash)?.[1];
  const run = named ?? entry?.run;
  const wantsLatest = hash === WORKBENCH_ADDRESS && !hasOpenedRun && (await mayHaveRuns());
  if (run === undefined && !wantsLatest) return false;
  if (!start && !wantsLatest && run === currentRunId()) {
    // This is the run that is already open: keep undo and selection.
    leaveLesson();
    show(WORKBENCH);
    writeAddress();
    return true;
  }
  const kept = await import('../saving/reopen.ts').then(
    ({ readSavedRun }) => readSavedRun(run, entry?.at),
    () => strings.pageNotLoaded,
  );
  if (location.hash !== hash) return true; // the user has navigated on
  if (typeof kept === 'string') warnNotSaved();
  if (typeof kept !== 'object' && named === undefined) return false;
  if (typeof kept !== 'object') showBroken(hash, [{ path: '', message: kept ?? NOT_HERE }]);
  else if (!kept.ok) show({ kind: 'broken', failure: kept.error, hash });
  else {
    leaveLesson();
    hasOpenedRun = true;
    returnSession();
    kept.value();
    if (entry?.view) showView(entry.view);
    showLinkView(splitView(hash).view);
    show(WORKBENCH);
    writeAddress();
  }
  return true;
}

const NOT_HERE = strings.thisRunIsNot;

function showBroken(hash: string, problems: readonly Problem[]): void {
  noteInput();
  show({ kind: 'broken', hash, failure: { problems, text: '', view: {} } });
}

/** What the routes for links, lessons, puzzles and Compare have prepared. */
interface Route {
  /** Loading errors. */
  readonly problems: readonly Problem[];
  /** Opens the lesson that the address names. Returns an error message if it cannot. */
  readonly openLesson?: () => string | undefined;
  /** Warnings about the lesson's text. */
  readonly warnings?: readonly Problem[];
  /** Reads an address that is neither empty nor a path. */
  readonly readLink?: typeof decodeLink;
  /** Redirects to this address. */
  readonly instead?: string;
  /** Opens the two runs that the address names. Returns the problems if it cannot. */
  readonly openCompared?: () => readonly Problem[];
}

async function prepareRoute(hash: string): Promise<Route> {
  const problems: readonly Problem[] = [];
  if (hash === '#/gallery') return { problems, instead: TOPICS_ADDRESS };
  const { kind } = kindOfLink(hash);
  try {
    if (kind === 'scenario' || kind === 'unknown')
      return { problems, readLink: (await import('../../../core/scenario/read-link.ts')).decodeLink };
    if (hash.startsWith('#/compare/'))
      return { problems, openCompared: await (await import('../../tools/compare/compare.ts')).readCompared(hash) };
    if (hash.startsWith('#/puzzle/'))
      return await (await import('../../shell/routes/puzzle-address.ts')).puzzleAt(hash);
    if (!/^#\/(?:lesson\/|write)/.test(hash)) return { problems };
    return await (await import('../../shell/routes/lesson-address.ts')).lessonAt(hash);
  } catch (error) {
    // The database of saved lessons fails with a DOMException, a missing script with a TypeError.
    const message = error instanceof DOMException ? strings.savedWorkCannotBeRead : strings.pageNotLoaded;
    return { problems: [{ path: '', message }] };
  }
}

function openHash(
  hash: string,
  start: boolean,
  earlier: boolean,
  { openLesson, openCompared, readLink, warnings = [] }: Route,
): void {
  returnSession();
  leaveLesson();
  const kind = kindOfLink(hash);
  if (kind.kind === 'empty') return EMBEDDED ? openFirst() : show({ kind: 'front' });
  if (hash === WORKBENCH_ADDRESS) return openFirst();
  const path = kind.kind === 'path' ? kind.path : '';
  const [, topic, part] = /^topic\/([^/]+)(?:\/(.+))?$/.exec(path) ?? [];
  if (topic !== undefined) return show({ kind: 'topic', id: currentId(topic), part });
  const plain = PLAIN_PAGES.find((page) => page === path.split('?')[0]);
  if (plain !== undefined) return show({ kind: plain });
  if (path.startsWith('failure/')) return show({ kind: 'failure', id: path.slice('failure/'.length) });
  if (path.startsWith('course/')) return show({ kind: 'course', hash });
  if (path.split('/')[0] === 'practice') return show({ kind: 'practice', hash });
  const place = manualPlace(hash);
  if (place !== undefined) return show({ kind: 'manual', place });
  if (openCompared !== undefined) return showCompared(hash, openCompared());
  if (openLesson !== undefined) {
    hasOpenedRun = true;
    if (warnings.length > 0) noteInput({ warnings });
    const error = openLesson();
    return error === undefined ? show(WORKBENCH) : showBroken(hash, [{ path: '', message: error }]);
  }
  if (kind.kind === 'path') return openPath(kind.path, hash);
  const opened = present(readLink, 'reader of links')(hash, loaded);
  if (!opened.ok) return show({ kind: 'broken', failure: opened.error, hash });
  const { scenario, view } = opened.value;
  noteInput({ damage: opened.value.damage, warnings: opened.value.warnings });
  const protocol = protocolOf(scenario);
  if (protocol === undefined) return;
  const { simulation } = session.getState();
  // If this scenario is already open, keep undo and selection.
  const same = encodeLink(simulation.scenario, simulation.protocol) === encodeLink(scenario, protocol);
  if (!start && same) session.seek(view.at ?? 0);
  else {
    session.open(scenario, protocol, view.at);
    useUi.setState({ pane: undefined });
    // An exercise, and a run that is played by hand, wait for the user.
    const waits = taskOf(scenario) !== undefined || scenario.faults.some(({ kind }) => kind === 'hold');
    if (view.at === undefined && view.moment === undefined && !waits) startUnlessPresenting();
  }
  hasOpenedRun = true;
  if (view.moment !== undefined) openAtMoment(view.moment);
  showLinkView(view);
  show({ ...WORKBENCH, earlier });
}

function openFirst(): void {
  hasOpenedRun = true;
  useTrail.setState({ origin: undefined });
  const { run, scenario, protocol } = firstRun();
  show({ ...WORKBENCH, welcome: run, protocol: protocol.id });
  // Coming back from a page that opened no other run: keep the playhead.
  if (firstScenario !== undefined && isSameScenario(firstScenario, session.getState().simulation.scenario)) return;
  useUi.setState({ figure: run.view, pane: undefined });
  session.open(scenario, protocol, 0, run.shows);
  firstScenario = scenario;
  startUnlessPresenting(run.shows);
}

function startUnlessPresenting(shows?: number): void {
  if (!usePresenting.getState().on) startRun(shows);
}

function openPath(text: string, hash: string): void {
  const { path, view } = splitView(text);
  const [protocol = '', name = ''] = path.split('/');
  const opened = openGalleryRun(protocol, name);
  if (opened === undefined) return showBroken(hash, [{ path: '', message: strings.thereIsNoRunCalled(path) }]);
  hasOpenedRun = true;
  session.open(opened.scenario, opened.protocol, view.at ?? 0, opened.run.shows);
  if (view.moment !== undefined) openAtMoment(view.moment, opened.run.shows);
  else if (view.at === undefined) startUnlessPresenting(opened.run.shows);
  useUi.setState(({ tab, writing }) => ({
    pane: name === BLANK_SHEET ? 'timeline' : undefined,
    figure: opened.run.view,
    tab: writing ? tab : 'guide',
  }));
  showLinkView(view);
  show({ ...WORKBENCH, welcome: opened.run, protocol: opened.protocol.id });
}

function showCompared(hash: string, problems: readonly Problem[]): void {
  if (problems.length > 0) return showBroken(hash, problems);
  session.play(false);
  show({ kind: 'compare' });
}

/** Pushes a history entry for the run that the session has just opened. `edited`: the run is also saved. */
export function addressOpened(edited = false): void {
  leaveLesson();
  noteInput();
  hasOpenedRun = true;
  const link = currentLink();
  const fits = fitsInLink(link);
  history.pushState(null, '', fits ? link : '#/yours');
  show(WORKBENCH);
  // A run that is too long for a link is saved at once.
  if (edited || !fits) saveCurrentRun();
}

/** Returns to the current run, e.g. from the gallery. In a new tab it opens the last edited run. */
export function backToWork(): void {
  returnSession();
  noteInput();
  if (!hasOpenedRun) {
    history.pushState(null, '', WORKBENCH_ADDRESS);
    return void openAddress(true);
  }
  history.pushState(currentEntry(), '', currentAddress());
  show(WORKBENCH);
}

/** Shows the imported log, and pauses the session. */
export function openLogPage(): void {
  returnSession();
  session.play(false);
  if (currentPage().kind === 'log') return;
  history.pushState(null, '', '#/log');
  show({ kind: 'log' });
}

/** Writes edits into the address, saves them, and follows navigation. The returned function stops that. */
export function keepAddress(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const write = () => {
    timer = undefined;
    const { past, dragBase } = session.getState();
    // A first visit and a gallery run keep their own address until something is edited.
    const isSaved = (currentRunId() ?? history.state?.run) !== undefined;
    const own = past.length === 0 && !isSaved && kindOfLink(location.hash).kind !== 'scenario';
    if (!own && dragBase === undefined) writeAddress();
  };
  const writeSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(write, DEBOUNCE_MS);
  };
  noteEdits(workbenchState());
  const unsubscribe = subscribeToWorkbench((now, before) => {
    const edited = !isSameScenario(now.simulation.scenario, before.simulation.scenario);
    noteEdits(now);
    if (edited && unsaved.size > 0) keepRuns().catch(warnNotSaved);
    const isMoved = (['cursor', 'window', 'isTrueTime', 'selection'] as const).some((key) => now[key] !== before[key]);
    if (edited || (isMoved && !now.playing)) writeSoon();
  });
  const stopWatching = useUi.subscribe((now, before) => {
    if (now.shownPane !== before.shownPane || now.clocks !== before.clocks) writeSoon();
  });
  const onHash = () => void openAddress(false);
  const onLeave = () => {
    clearTimeout(timer);
    const { hash } = location;
    stashUnsaved(workbenchState());
    if (timer !== undefined || unsaved.size > 0) write();
    storeAddressChanges(hash);
  };
  addEventListener('popstate', onHash);
  // The address may have changed before this listener was added.
  if (hasNewHash()) onHash();
  addEventListener('pagehide', onLeave);
  addEventListener('pageshow', clearAddressChanges);
  return () => {
    unsubscribe();
    stopWatching();
    clearTimeout(timer);
    removeEventListener('popstate', onHash);
    removeEventListener('pagehide', onLeave);
    removeEventListener('pageshow', clearAddressChanges);
  };
}

function warnNotSaved(): void {
  useUi.setState({ notKept: 'not available' });
}
