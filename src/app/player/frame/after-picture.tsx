/** Renders its children once the picture has been painted, so that the picture does not wait for them. */

import { type ReactNode, useEffect, useState } from 'react';
import { onFrame } from '../../../scheduling/frame-loop.ts';
import { hasUrgentWork } from '../../../scheduling/scheduler.ts';

export function AfterPicture({ children }: { readonly children: ReactNode }) {
  const [isDue, setDue] = useState(false);
  useEffect(() => {
    // The picture is rendered when the urgent work ends, which may be just too late for that frame.
    let wasFree = false;
    const wait = () => {
      setDue(wasFree);
      wasFree ||= !hasUrgentWork();
    };
    return isDue ? undefined : onFrame(wait);
  }, [isDue]);
  return isDue && children;
}
