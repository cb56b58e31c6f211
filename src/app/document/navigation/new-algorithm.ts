/** Opens the editor with a new algorithm. */
import { pageNotLoaded } from '#strings/shell.ts';
import { session } from '../session/session.ts';

export function newAlgorithm(): void {
  import('./open-text.ts').then(
    ({ openBuiltIn }) => openBuiltIn(),
    () => session.tell(pageNotLoaded),
  );
}
