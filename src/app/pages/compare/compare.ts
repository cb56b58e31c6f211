/** The two runs that stand side by side, and the address that brings them back. */

import { create, useStore } from 'zustand';
import * as strings from '#strings/compare.ts';
import type { Problem } from '../../../base/result.ts';
import { loaded, loadFor, protocolOf } from '../../../protocols/loading.ts';
import { decodeLongLink, encodeLink, kindOfLink } from '../../../scenario/link.ts';
import type { TrueTime } from '../../../sim/scenario.ts';
import {
  createSideBySide,
  replaceSide,
  type SideBySide,
  type SideBySideStore,
  type SideName,
  type Subject,
} from '../../../store/side-by-side.ts';
import type { Still } from '../../../store/throttle.ts';
import { openGalleryRun } from '../../shell/gallery-runs.ts';
import { nextTask } from '../../shell/gently.ts';
import { replaceAddress } from '../../shell/replace-address.ts';
import { stillsOf } from '../../shell/stills.ts';
import { compareAddress } from './compare-address.ts';

interface Compared {
  /** undefined: no runs are open. */
  readonly store: SideBySideStore | undefined;
  /** Another one for each pair that is opened. */
  readonly number: number;
}

/** What the runs are called: they stand beside or below each other, as the page has room. */
export const RUN_NAMES = { left: strings.first, right: strings.second } as const;

export const useCompared = create<Compared>(() => ({ store: undefined, number: 0 }));

/** Reads the sides that an address names, each in a task of its own. The function opens them; what cannot be opened comes back as problems. */
export async function readCompared(hash: string): Promise<() => readonly Problem[]> {
  const kind = kindOfLink(hash);
  const parts = kind.kind === 'path' ? kind.path.split('/').slice(1) : [];
  const [first, second, ...rest] = parts;
  if (first === undefined || second === undefined || rest.length > 0)
    return () => [{ path: '', message: strings.addressNeedsTwoRuns }];
  const missing = await loadFor(hash);
  if (missing.length > 0) return () => missing;
  const left = sideOf(first, strings.firstRun);
  await nextTask();
  const right = sideOf(second, strings.secondRun);
  await nextTask();
  return () => {
    if ('problems' in left) return left.problems;
    if ('problems' in right) return right.problems;
    const at = Math.min(left.at, right.at);
    useCompared.setState(({ number }) => ({ store: createSideBySide(left, right, at), number: number + 1 }));
    return [];
  };
}

type Side = (Subject & { readonly at: TrueTime }) | { readonly problems: readonly Problem[] };

function sideOf(part: string, place: string): Side {
  const problems = (messages: readonly Problem[]): Side => ({
    problems: messages.map((problem) => ({ ...problem, message: `${place} ${problem.message}` })),
  });
  const text = decoded(part);
  if (text === undefined) return problems([{ path: '', message: strings.theAddressIsDamaged }]);
  if (kindOfLink(text).kind === 'scenario') {
    // The page writes this address itself, from runs of any length.
    const opened = decodeLongLink(`#${text}`, loaded);
    if (!opened.ok) return problems(opened.error.problems);
    const { scenario, view } = opened.value;
    const protocol = protocolOf(scenario);
    return protocol === undefined
      ? problems([{ path: '', message: strings.noProtocolIsCalled(scenario.protocol) }])
      : { scenario, protocol, at: view.at ?? 0 };
  }
  const [protocol = '', name = ''] = text.split('/');
  const run = openGalleryRun(protocol, name);
  if (run === undefined) return problems([{ path: '', message: strings.thereIsNoRunCalled(text.slice(0, 80)) }]);
  return { scenario: run.scenario, protocol: run.protocol, at: run.run.opensAt ?? 0 };
}

function decoded(part: string): string | undefined {
  try {
    return decodeURIComponent(part);
  } catch {
    return undefined;
  }
}

/** Puts another run on one side and writes both into the address. */
export function putOn(store: SideBySideStore, side: SideName, subject: Subject): void {
  replaceSide(store, side, subject);
  const { left, right } = store.getState();
  replaceAddress(compareAddress(linkOf(left), linkOf(right)));
}

function linkOf({ scenario, protocol }: Subject): string {
  return encodeLink(scenario, protocol).slice(1);
}

/** One of the runs and the playhead as they are drawn: while they play or grow, in steps that leave time for everything else. */
export function useStill(store: SideBySideStore, side: SideName): Still {
  const both = stills.get(store) ?? { left: stillsOf(store), right: stillsOf(store) };
  stills.set(store, both);
  const still = (state: SideBySide, name: SideName) => both[name]({ ...state, simulation: state[name] });
  // One playhead: both runs are drawn at the same moment, however long each takes to draw.
  const cursor = useStore(store, (state) => still(state, 'left').cursor);
  return { cursor, simulation: useStore(store, (state) => still(state, side).simulation) };
}

const stills = new WeakMap<SideBySideStore, Record<SideName, ReturnType<typeof stillsOf>>>();

export function useSides<Value>(store: SideBySideStore, select: (state: SideBySide) => Value): Value {
  return useStore(store, select);
}
