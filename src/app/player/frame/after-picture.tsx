/** Renders its children once the picture has been painted, so that the picture does not wait for them. */

import { type ReactNode, useEffect, useState } from 'react';
import { onFrame } from '../../../scheduling/frame-loop.ts';
import { hasUrgentWork } from '../../../scheduling/scheduler.ts';

export function AfterPicture({ children }: { readonly children: ReactNode }) {
  const [isDue, setDue] = useState(false);
  // React renders an update from a frame only after that frame's paint.
  useEffect(() => (isDue ? undefined : onFrame(() => setDue(!hasUrgentWork()))), [isDue]);
  return isDue && children;
}
