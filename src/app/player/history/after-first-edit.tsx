/** The latest rows below the picture. Their code is loaded with the first edit. */
import { originOf } from '../../../story/origin.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { useOpen } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';
import { useUnsent } from '../effects/use-unsent.ts';

const LatestRows = extra(async () => (await import('./latest-rows.tsx')).LatestRows);

/** `isCopy`: the page has the whole history too. */
export function RowsAfterEdit({ isCopy = false }: { readonly isCopy?: boolean }) {
  const hasUnsent = useUnsent().length > 0;
  return (useIsEdited() || hasUnsent) && <LatestRows isCopy={isCopy} />;
}

/** A link has no steps of Undo. The faults of a lesson are its author's. */
export function useIsEdited(): boolean {
  const isLesson = useOpen(({ lesson }) => lesson !== undefined);
  return useSession(({ past, simulation }) => past.length > 0 || (!isLesson && originOf(simulation).isEdited));
}
