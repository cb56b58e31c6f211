/** The line under the picture that answers an edit. Its code is loaded with the first edit. */
import * as strings from '#strings/workbench.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { useSession } from '../../document/session/session.ts';
import { type Answer, closePath } from '../../document/session/ui.ts';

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
