/** The line under the picture that answers an edit. Its code is loaded with the first edit. */
import { lazy } from '../../views/ui/lazy.tsx';
import { useSession } from '../state/session.ts';

const LatestEffect = lazy(async () => (await import('./effect-list.tsx')).LatestEffect);
export const PathView = lazy(async () => (await import('./path-view.tsx')).PathView);

export function EditAnswer() {
  return useSession(({ past }) => past.length > 0) ? <LatestEffect /> : null;
}
