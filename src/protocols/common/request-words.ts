/** Sentences on requests and their answers, for protocols whose clients are a `retryingClient`. */

import { say, type Words } from '#say';
import type { ClientState, ProcessId, Tally, TextResult, World } from '../toolkit.ts';
import { count, joined } from '../toolkit.ts';
import { clientIn } from './retries.ts';

/** The state of a client that waits for an answer. */
export function waitingClient<Memory>(world: World, process: ProcessId): ClientState<Memory> | undefined {
  const state = clientIn<Memory>(world, process);
  return state?.current ? state : undefined;
}

/** "The write", "Both writes", "All 9 writes" or "2 of 9 writes". */
export function shareOf(part: number, all: number, noun: string): Words {
  if (part < all) return say`${part} of ${count(all, noun)}`;
  return all === 1 ? say`The ${noun}` : all === 2 ? say`Both ${noun}s` : say`All ${all} ${noun}s`;
}

export function tellAnswers(
  { planned, done, refused, unsent }: Tally,
  noun: string,
  verbs = { done: 'got an answer', refused: 'failed' },
): Words {
  if (done + refused + unsent === 0 && planned > 1)
    return say`${planned === 2 ? say`Neither ${noun}` : say`None of the ${planned} ${noun}s`} got an answer.`;
  const tell = (part: number, verb: Words) => part > 0 && say`${shareOf(part, planned, noun)} ${verb}.`;
  return joined(
    done === planned
      ? [tell(done, verbs.done)]
      : [
          tell(refused, verbs.refused),
          tell(planned - done - refused - unsent, 'got no answer'),
          tell(unsent, say`${unsent === 1 ? 'was' : 'were'} never sent`),
        ],
  );
}

/** Shows the harm of a wipe also in a run that goes wrong without it. */
export function diskMeasure(isLost: boolean): TextResult {
  return {
    name: 'The content of a disk',
    text: isLost ? 'lost' : 'kept',
    harm: Number(isLost),
  };
}
