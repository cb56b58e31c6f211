import { type Unsent, unsentRequests } from '../../../story/outcome/unsent.ts';
import { useOpen } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';
import { useVeil } from '../../document/session/veil.ts';

const NONE: readonly Unsent[] = [];

/** The requests that the run has not sent. None while its future is hidden, or while it is a lesson's own run. */
export function useUnsent(): readonly Unsent[] {
  const isVeiled = useVeil() !== undefined;
  const isLesson = useOpen(({ lesson }) => lesson !== undefined);
  return useSession(({ simulation, recording, past }) => {
    if (isVeiled || recording !== undefined || (isLesson && past.length === 0)) return NONE;
    const unsent = unsentRequests(simulation);
    return unsent.length === 0 ? NONE : unsent;
  });
}
