/** Hooks that give the guide its data about the current run. */
import { useMemo } from 'react';
import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { isWrittenAlike } from '../../../core/sim/as-written.ts';
import { asMeant } from '../../../core/sim/define/runs.ts';
import type { GalleryRun } from '../../../core/sim/protocol/presentation.ts';
import { loaded } from '../../../protocols/loading.ts';
import { usePage } from '../../document/open/open.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import { commonTries, galleryTries, startOfWork, type Try } from './tries.ts';

/** The gallery run that was opened, edited or not. undefined for any other run, and once the protocol is changed. */
export function useGalleryRun(): GalleryRun | undefined {
  const page = usePage();
  const protocol = useSession((state) => state.simulation.protocol.id);
  return page.kind === 'workbench' && page.gallery?.protocol.id === protocol ? page.gallery.run : undefined;
}

export function useIsEdited(run: GalleryRun): boolean {
  const original = useMemo(() => parseExactText(asMeant(run), loaded), [run]);
  const scenario = useScenario();
  return !original.ok || !isWrittenAlike(original.value, scenario);
}

export function useTries(): readonly Try[] {
  const run = useGalleryRun();
  const own = useMemo(() => run && galleryTries(run, loaded), [run]);
  const scenario = useScenario();
  const start = useSession(({ dragBase, simulation }) => startOfWork(dragBase ?? simulation));
  const opened = useSession(({ past, dragBase, simulation }) => (past[0] ?? dragBase ?? simulation).scenario);
  return own?.length ? own : commonTries(scenario, start, opened);
}
