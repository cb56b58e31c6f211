/** A part that first appears in a turn of its own: a page of several pictures is not built in one task (docs/adr/0027). */
import { type ReactNode, useEffect, useState } from 'react';
import { turns } from '../shell/stills.ts';

/** `behind`: after the others that come with it, wherever they stand. */
export function Later({ children, behind = false }: { readonly children: ReactNode; readonly behind?: boolean }) {
  const [drawn, setDrawn] = useState(false);
  useEffect(() => {
    const show = () => setDrawn(true);
    const timer = behind ? setTimeout(turns.appear, 0, show) : undefined;
    if (!behind) turns.appear(show);
    return () => {
      clearTimeout(timer);
      turns.drop(show);
    };
  }, [behind]);
  return drawn ? children : null;
}
