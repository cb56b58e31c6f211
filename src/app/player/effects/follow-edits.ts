/** Loads the code that follows an edit when the first edit is made. */
import * as strings from '#strings/controls.ts';
import { session } from '../../document/session/session.ts';

type AfterEdit = typeof import('./after-edit.ts');

export function followEdits(): () => void {
  return session.subscribe(({ lastEdit, opening }, before) => {
    if (lastEdit !== undefined && lastEdit !== before.lastEdit && opening === before.opening)
      whenLoaded(({ afterEdit }) => afterEdit(lastEdit));
  });
}

export function goOn(): void {
  whenLoaded((module) => module.goOn());
}

function whenLoaded(use: (module: AfterEdit) => void): void {
  import('./after-edit.ts').then(use, () => session.tell(strings.couldNotLoad));
}
