/** A part that first appears in a turn of its own: a page of several pictures is not built in one task (docs/adr/0027). */
import { type ReactNode, useEffect, useState } from 'react';
import { turns } from '../shell/stills.ts';

export function Later({ children }: { readonly children: ReactNode }) {
  const [drawn, setDrawn] = useState(false);
  useEffect(() => {
    const show = () => setDrawn(true);
    turns.appear(show);
    return () => void turns.drop(show);
  }, []);
  return drawn ? children : null;
}
