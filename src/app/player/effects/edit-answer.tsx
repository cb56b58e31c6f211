/** The line under the picture that answers an edit. Its code is loaded with the first edit. */

import * as strings from '#strings/workbench.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { closePath, type NamedEffect } from '../../document/session/ui.ts';
import { useHasAnswer } from '../background/use-answer.ts';

const FirstWords = lazy(async () => (await import('./answer.tsx')).FirstWords);
const LoadedPath = lazy(async () => (await import('./path-view.tsx')).PathView);

export function EditAnswer() {
  return useHasAnswer() ? <FirstWords /> : null;
}

export function PathView({ answer }: { readonly answer: NamedEffect }) {
  return (
    <FailureBoundary what={strings.timelinePart} onFail={closePath}>
      <LoadedPath answer={answer} />
    </FailureBoundary>
  );
}
