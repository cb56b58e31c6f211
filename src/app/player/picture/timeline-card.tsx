/** The run's timeline, or two timelines during a what-if. */

import { lazy } from '../../../views/ui/lazy.tsx';
import { useSession } from '../../document/session/session.ts';

const RunTimeline = lazy(async () => (await import('./run-timeline.tsx')).RunTimeline);
const WhatIf = lazy(async () => (await import('./what-if.tsx')).WhatIf);

export function TimelineCard({ isBare = false }: { readonly isBare?: boolean }) {
  const forked = useSession((state) => state.reference !== undefined);
  if (!forked) return <RunTimeline isBare={isBare} />;
  return <WhatIf />;
}
