/** What edits faults by hand is no part of the first load: it is fetched ahead, and the first act waits for it. */
import { pageNotLoaded } from '#strings/shell.ts';
import type * as FaultActions from '../popover/fault-actions.ts';
import { session } from './session.ts';

type Act = (faults: typeof FaultActions) => void;

let known: typeof FaultActions | undefined;
const waiting: Act[] = [];

/** Acts keep their order. */
export function withFaults(act: Act): void {
  if (known !== undefined) return act(known);
  waiting.push(act);
  import('../popover/fault-actions.ts').then(
    (faults) => {
      known = faults;
      for (const next of waiting.splice(0)) next(faults);
    },
    () => {
      waiting.length = 0;
      session.tell(pageNotLoaded);
    },
  );
}
