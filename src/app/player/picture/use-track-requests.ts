/** Chooses the requests to show on the strip's request track. */
import { useMemo } from 'react';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameLine, plannedTimeOf } from '../../../core/sim/staging/written.ts';
import { originOf } from '../../../story/origin.ts';
import { unsentRequests } from '../../../story/outcome/unsent.ts';
import type { TrackRequests } from '../../../views/timeline/fault-track/line-clips.ts';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { useCursor, useSession } from '../../document/session/session.ts';
import { hidesEvents, useVeil } from '../../document/session/veil.ts';
import { drawnRequest, dropRequest, moveRequest, requestLabel } from '../offers/request-actions.ts';

/** The requests that come with a gallery run are shown only if there are at most this many. */
const MAX_GALLERY_REQUESTS = 8;

export function useTrackRequests(run: Simulation): TrackRequests | undefined {
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  const beforeDrag = useSession(({ isDragging, simulation }) => (isDragging ? simulation : undefined));
  const isVeiled = hidesEvents(useVeil());
  const cursor = useCursor(isVeiled);
  // Keep the cutoff during a drag. A drag lifts the veil, which would add requests, but it identifies its request by
  // position on the track.
  const until = useGrown<number | undefined>((before) => (beforeDrag ? before : isVeiled ? cursor : undefined));
  return useMemo(() => {
    if (isRecorded) return undefined;
    // The same requests stay on the track throughout a drag.
    const base = beforeDrag ?? run;
    const origin = originOf(base);
    const showsAll = (origin.original?.workload.filter(({ when }) => 'at' in when).length ?? 0) <= MAX_GALLERY_REQUESTS;
    const unsent = until === undefined ? unsentRequests(base) : [];
    const shown = run.scenario.workload.flatMap((request, entry) => {
      if (!('at' in request.when)) return [];
      const isOwn = origin.ownRequests.some((one) => isSameLine(one, base.scenario.workload[entry]));
      const isUnsent = unsent.some((one) => one.entry === entry);
      const isHidden = until !== undefined && (plannedTimeOf(request) ?? Number.POSITIVE_INFINITY) > until;
      if (!isOwn && !isUnsent && (!showsAll || isHidden)) return [];
      return { entry, isUnsent, request: drawnRequest(run, request), label: requestLabel(run, request) };
    });
    return shown.length === 0 ? undefined : { shown, onMove: moveRequest, onRemove: dropRequest };
  }, [run, beforeDrag, isRecorded, until]);
}
