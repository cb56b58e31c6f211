/** Loads what a famous failure needs, and starts its two runs. */

import { useEffect, useState } from 'react';
import { parseText } from '../../../core/scenario/text/text.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded, protocolOf } from '../../../protocols/loading.ts';
import {
  createSideBySide,
  type SideBySideStore,
  type SideName,
  type Subject,
  sideBySidePlayer,
} from '../../../store/side-by-side.ts';
import { type OurFailure, textsOf } from '../../../teach/lesson/our-failures.ts';
import { runPlayback } from '../../base/browser/playback.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import type { PageRun } from '../../document/open/open.ts';
import { failureAddress } from './failure-facts.ts';

export interface OpenFailure {
  readonly failure: OurFailure;
  /** On the left without the fix, on the right with it. */
  readonly store: SideBySideStore;
  readonly runs: Readonly<Record<SideName, PageRun>>;
}

/** Both runs are computed in the background, for their outcomes. undefined: still loading. */
export function useFailure(failure: OurFailure): OpenFailure | 'failed' | undefined {
  const [opened, setOpened] = useState<OpenFailure | 'failed'>();
  useEffect(() => void openFailure(failure).then(setOpened, () => setOpened('failed')), [failure]);
  useEffect(() => (typeof opened === 'object' ? runPlayback(sideBySidePlayer(opened.store)) : undefined), [opened]);
  return opened;
}

async function openFailure(failure: OurFailure): Promise<OpenFailure> {
  const { run, ownRun, at, until } = failure;
  const [missing] = await loadFor(ownRun?.text ?? run.name, ...failure.fix.lines);
  if (missing !== undefined) throw new Error(missing.message);
  const [id = '', path = ''] = run.name.split('/');
  const inGallery = openGalleryRun(id, path)?.run;
  const [broken, fixed] = textsOf(failure, inGallery);
  const view = { figure: failure.view ?? inGallery?.view, at, shows: until - at };
  const address = failureAddress(failure.id);
  const runs = {
    left: { ...subjectOf(broken), ...view, address },
    right: { ...subjectOf(fixed), ...view, address: `${address}/fixed` },
  };
  return { failure, runs, store: createSideBySide(runs.left, runs.right, at) };
}

function subjectOf(text: string): Subject {
  const parsed = parseText(text, loaded);
  const protocol = parsed.ok ? protocolOf(parsed.value) : undefined;
  if (!parsed.ok || protocol === undefined) throw new Error('the run of a failure cannot be read');
  return { scenario: parsed.value, protocol };
}
