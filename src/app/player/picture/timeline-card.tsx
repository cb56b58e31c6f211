/** The run's timeline, or two timelines while an edit is compared. */

import { type ReactNode, useRef } from 'react';
import { oldRunOf } from '../../../store/what-if.ts';
import { Enlarged } from '../../../views/ui/enlarged.tsx';
import { lazy } from '../../../views/ui/lazy.tsx';
import { screenScale } from '../../../views/ui/on-screen.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { useOpen } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';

const RunTimeline = lazy(async () => (await import('./run-timeline.tsx')).RunTimeline);
const OldAndNew = lazy(async () => (await import('./old-and-new.tsx')).OldAndNew);

export function TimelineCard({ isBare = false }: { readonly isBare?: boolean }) {
  const before = useSession(oldRunOf);
  const isPresented = useOpen((state) => state.isPresenting);
  const timeline = before ? <OldAndNew before={before} /> : <RunTimeline isBare={isBare} />;
  return isPresented ? <WithAllLanes timelines={before ? 2 : 1}>{timeline}</WithAllLanes> : timeline;
}

/** The height of a readable lane, and of the axis, the band and the words of the folds together, px. */
const HEIGHT = { lane: 26, rest: 88 } as const;

/** A clicker cannot scroll, so a timeline with many lanes gives up as much of its enlargement as they need. */
function WithAllLanes({ timelines, children }: { readonly timelines: number; readonly children: ReactNode }) {
  const lanes = useSession((state) => state.simulation.trace.lanes.length);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const fitting = (size?.height ?? 0) / (timelines * (lanes * HEIGHT.lane + HEIGHT.rest));
  return (
    <div ref={box} style={{ height: '100%', overflow: 'clip' }}>
      {size && <Enlarged scale={Math.min(Math.max(fitting, 1 / screenScale(box.current)), 1)}>{children}</Enlarged>}
    </div>
  );
}
