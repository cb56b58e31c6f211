/** The line under the picture that answers an edit. Its code is loaded with the first edit. */
import * as strings from '#strings/workbench.ts';
import { lazy } from '../../views/ui/lazy.tsx';
import { FailureBoundary } from '../shell/failure-boundary.tsx';
import { useSession } from '../state/session.ts';
import { type Answer, closePath } from '../state/ui.ts';

const LatestEffect = lazy(async () => (await import('./effect-list.tsx')).LatestEffect);
const LoadedPath = lazy(async () => (await import('./path-view.tsx')).PathView);

export function EditAnswer() {
  return useSession(({ past }) => past.length > 0) ? <LatestEffect /> : null;
}

export function PathView({ answer }: { readonly answer: Answer }) {
  return (
    <FailureBoundary what={strings.timelinePart} onFail={closePath}>
      <LoadedPath answer={answer} />
    </FailureBoundary>
  );
}
