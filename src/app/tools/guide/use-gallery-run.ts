import type { GalleryRun } from '../../../core/sim/protocol/presentation.ts';
import { originOf } from '../../../story/origin.ts';
import { useOpen } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';

/**
 * The gallery run that was opened, edited or not, or the one that a setting has put in its place. undefined for any other
 * run, and once the protocol is changed.
 */
export function useGalleryRun(): GalleryRun | undefined {
  const opened = useOpen(
    ({ page, pageRun }) => pageRun?.gallery ?? (page.kind === 'workbench' ? page.gallery?.run : undefined),
  );
  return useSession(({ simulation }) =>
    opened && simulation.protocol.gallery.includes(opened) ? (originOf(simulation).gallery ?? opened) : undefined,
  );
}
