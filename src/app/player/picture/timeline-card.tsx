/** The run's timeline, or two timelines while an edit is compared. */

import { oldRunOf } from '../../../store/what-if.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useSession } from '../../document/session/session.ts';

const RunTimeline = lazy(async () => (await import('./run-timeline.tsx')).RunTimeline);
const OldAndNew = lazy(async () => (await import('./old-and-new.tsx')).OldAndNew);

export function TimelineCard({ isBare = false }: { readonly isBare?: boolean }) {
  const before = useSession(oldRunOf);
  return before ? <OldAndNew before={before} /> : <RunTimeline isBare={isBare} />;
}
