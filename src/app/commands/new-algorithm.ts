/** Opens the editor with a new algorithm. */
import { pageNotLoaded } from '#strings/shell.ts';
import { session } from '../state/session.ts';

export function newAlgorithm(): void {
  import('../code/open-text.ts').then(
    ({ openBuiltIn }) => openBuiltIn(),
    () => session.tell(pageNotLoaded),
  );
}
