/** The things to try in the current run. */
import { useMemo } from 'react';
import { loaded } from '../../../protocols/loading.ts';
import { useScenario, useSession } from '../../document/session/session.ts';
import { commonTries, galleryTries, startOfWork, type Try } from './tries.ts';
import { useGalleryRun } from './use-gallery-run.ts';

export function useTries(): readonly Try[] {
  const run = useGalleryRun();
  const own = useMemo(() => run && galleryTries(run, loaded), [run]);
  const scenario = useScenario();
  const start = useSession(({ simulation }) => startOfWork(simulation));
  const opened = useSession(({ past, simulation }) => (past[0] ?? simulation).scenario);
  const flaws = useSession(({ simulation }) => simulation.protocol.flaws);
  return own?.length ? own : commonTries(scenario, start, opened, flaws);
}
