/** The state of the Compare page, and its address. */

import { create, type StoreApi, useStore } from 'zustand';
import * as strings from '#strings/compare.ts';
import { memoize } from '../../../core/base/memoize.ts';
import type { Problem } from '../../../core/base/result.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { kindOfLink } from '../../../core/scenario/link/link-kind.ts';
import { type LinkView, splitView } from '../../../core/scenario/link/link-view.ts';
import { decodeLongLink, type LinkDamage } from '../../../core/scenario/link/read-link.ts';
import { LINK_START, repairPath } from '../../../core/scenario/repair/repair-link.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded } from '../../../protocols/loading.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { isAnotherRun, type Lineage, newLineage } from '../../../store/lineage.ts';
import {
  createSideBySide,
  replaceSide,
  type SideBySideStore,
  type SideName,
  type Subject,
  seek,
} from '../../../store/side-by-side.ts';
import type { Snapshot } from '../../../store/snapshot.ts';
import { type MapFault, mapFaultOf, mapFigureId } from '../../../story/map/map-figure.ts';
import { keyMoment } from '../../../story/moments/moments.ts';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { createSnapshots } from '../../base/browser/snapshots.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { subjectOf } from '../../document/catalog/read-subject.ts';
import { replaceAddress } from '../../document/open/replace-address.ts';
import { flushUnsavedRuns } from '../../document/saving/autosave.ts';
import { noteWork } from '../../document/saving/edited.ts';
import { noteInput } from '../../document/session/input-notes.ts';
import { session } from '../../document/session/session.ts';

interface Compared {
  /** undefined: no runs are open. */
  readonly store: SideBySideStore | undefined;
  /** Increases with each pair that is opened. */
  readonly number: number;
  /** The fault whose maps are shown instead of the runs. */
  readonly map?: MapFault | undefined;
}

/** The runs are not called left and right, because on a narrow page one is below the other. */
export const RUN_NAMES = { left: strings.first, right: strings.second } as const;

export const useCompared = create<Compared>(() => ({ store: undefined, number: 0 }));

/** Reads the two runs that an address names. The returned function opens them, or returns the problems. */
export async function readCompared(hash: string): Promise<() => readonly Problem[]> {
  const kind = kindOfLink(hash);
  const parts = kind.kind === 'path' ? kind.path.replace(/\/$/, '').split('/').slice(1) : [];
  const [first, second, ...rest] = parts;
  if (first === undefined || second === undefined || rest.length > 0)
    return () => [{ path: '', message: strings.addressNeedsTwoRuns }];
  const missing = await loadFor(hash, ...parts.map((part) => `#${decoded(part)}`));
  if (missing.length > 0) return () => missing;
  const left = sideOf(first, strings.firstRun);
  const right = sideOf(second, strings.secondRun);
  return () => {
    if ('problems' in left) return left.problems;
    if ('problems' in right) return right.problems;
    const times = [left.at, right.at].filter((at) => at !== undefined);
    compare(
      left,
      right,
      times.length === 0 ? undefined : Math.min(...times),
      mapFaultOf(left.view) ?? mapFaultOf(right.view),
    );
    const damage = left.damage ?? right.damage;
    if (damage !== undefined) noteInput({ damage });
    return [];
  };
}

/** Without `at`, both runs open at the key moment of the first. */
function compare(left: Subject, right: Subject, at: TrueTime | undefined, map?: MapFault): void {
  const store = createSideBySide(withKnownRun(left), withKnownRun(right), at ?? 0);
  useCompared.setState(({ number }) => ({ store, number: number + 1, map }));
  if (at !== undefined) return;
  const stop = store.subscribe(async (state) => {
    if (state.left.status === 'running') return;
    stop();
    const key = await schedule(keyMoment(state.left));
    const { cursor, playing } = store.getState();
    if (key !== undefined && cursor === 0 && !playing) seek(store, key.at);
  });
}

/** The workbench's runs are not computed again. */
function withKnownRun(subject: Subject): Subject {
  const { simulation, reference } = session.getState();
  const known = [simulation, reference?.simulation].find(
    (one) => one && isWrittenAlike(one.scenario, subject.scenario),
  );
  return { ...subject, simulation: known };
}

type Side =
  (Subject & LinkView & { readonly damage?: LinkDamage | undefined }) | { readonly problems: readonly Problem[] };

function sideOf(part: string, place: string): Side {
  const problems = (messages: readonly Problem[]): Side => ({
    problems: messages.map((problem) => ({ ...problem, message: `${place} ${problem.message}` })),
  });
  const text = decoded(part);
  if (text === undefined) return problems([{ path: '', message: strings.theAddressIsDamaged }]);
  if (LINK_START.test(`#${text}`)) {
    // The page writes this address itself, from runs of any length.
    const opened = decodeLongLink(`#${text}`, loaded);
    if (!opened.ok) return problems(opened.error.problems);
    const { scenario, view, damage } = opened.value;
    return { ...subjectOf(scenario), ...view, damage };
  }
  const { path, view } = splitView(repairPath(`#/${text}`));
  const [protocol = '', name = ''] = path.slice('#/'.length).split('/');
  const run = openGalleryRun(protocol, name);
  if (run === undefined) return problems([{ path: '', message: strings.thereIsNoRunCalled(text.slice(0, 80)) }]);
  return { scenario: run.scenario, protocol: run.protocol, ...view };
}

function decoded(part: string): string | undefined {
  try {
    return decodeURIComponent(part);
  } catch {
    return undefined;
  }
}

const lineagesOf = memoize((_: SideBySideStore): Partial<Record<SideName, Lineage>> => ({}));

/** Replaces the run on one side with an edit of it, updates the address, and saves that run. */
export function setComparedRun(store: SideBySideStore, side: SideName, subject: Subject): void {
  const before = store.getState()[side];
  replaceSide(store, side, subject);
  replaceAddress(addressOf(store));
  if (EMBEDDED || linkOf(before) === linkOf(subject)) return;
  const known = lineagesOf(store);
  const lineage = (isAnotherRun(before, subject) ? undefined : known[side]) ?? newLineage();
  known[side] = lineage;
  noteWork({ simulation: store.getState()[side], lineage, cursor: store.getState().cursor });
  void flushUnsavedRuns();
}

export function showMaps(store: SideBySideStore, map: MapFault | undefined): void {
  useCompared.setState({ map });
  replaceAddress(addressOf(store));
}

/** The address of both runs, or with `other` in the place of one. */
export function addressOf(store: SideBySideStore, other: Partial<Record<SideName, string>> = {}): string {
  const { left, right } = store.getState();
  const { map } = useCompared.getState();
  const view = map && { view: mapFigureId(map) };
  return compareAddress(other.left ?? linkOf(left, view), other.right ?? linkOf(right, view));
}

export function linkOf({ scenario, protocol }: Subject, view?: LinkView): string {
  return encodeLink(scenario, protocol, view).slice(1);
}

/** One run and the playhead as they are drawn. */
export function useSnapshot(store: SideBySideStore, side: SideName): Snapshot {
  return useStore(bothSnapshots(store)[side]);
}

const bothSnapshots = memoize((store: SideBySideStore) => ({
  left: snapshotsOf(store, 'left'),
  right: snapshotsOf(store, 'right'),
}));

function snapshotsOf(store: SideBySideStore, side: SideName): StoreApi<Snapshot> {
  return createSnapshots(store, (state) => ({ ...state, simulation: state[side] }));
}
