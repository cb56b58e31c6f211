/** Loads what a famous failure needs, and starts its two runs. */

import { valueOrThrow } from '../../../core/base/result.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { createSideBySide, type SideBySideStore, type SideName } from '../../../store/side-by-side.ts';
import { type OurFailure, textsOf } from '../../../teach/lesson/our-failures.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { parseSubject } from '../../document/catalog/read-subject.ts';
import type { PageRun } from '../../document/open/open.ts';
import { failureAddress } from './failure-facts.ts';

export interface OpenFailure {
  readonly failure: OurFailure;
  /** On the left without the fix, on the right with it. */
  readonly store: SideBySideStore;
  readonly runs: Readonly<Record<SideName, PageRun>>;
}

export async function openFailure(failure: OurFailure): Promise<OpenFailure> {
  const { run, ownRun, at, until } = failure;
  const [missing] = await loadFor(ownRun?.text ?? run.name, ...failure.fix.lines);
  if (missing !== undefined) throw new Error(missing.message);
  const [id = '', path = ''] = run.name.split('/');
  const inGallery = openGalleryRun(id, path)?.run;
  const [broken, fixed] = textsOf(failure, inGallery);
  const view = { figure: failure.view ?? inGallery?.view, at, shows: until - at };
  const address = failureAddress(failure.id);
  const runs = {
    left: { ...valueOrThrow(parseSubject(broken), failure.id), ...view, address },
    right: { ...valueOrThrow(parseSubject(fixed), failure.id), ...view, address: `${address}/fixed` },
  };
  return { failure, runs, store: createSideBySide(runs.left, runs.right, at) };
}
