/** Defines a process without phases: one handler per event type. */
import type { ProcessInput, Reaction, Reducer } from '../statechart/machine.ts';
import { type Create, restore } from './restore.ts';

interface ReducerSpec<State, Event extends { readonly type: string }>
  extends Omit<Reducer<State, Event>, 'start' | 'otherwise'> {
  readonly create: Create<State>;
  /** Runs at each start, after durable fields are restored. */
  start?(state: State, input: ProcessInput): Reaction<State>;
}

/** Call it as `reducer<State, Event>({ … })`. Each handler gets the event type of its key. */
export function reducer<State extends object, Event extends { readonly type: string }>({
  id,
  create,
  start = (state) => [state, []],
  on,
}: ReducerSpec<State, Event>): Reducer<State, Event> {
  return { id, start: (input) => start(restore(create, input), input), on };
}
