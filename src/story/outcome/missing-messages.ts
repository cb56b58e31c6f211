/** Finds the messages that were sent for a job and never made up for. */

import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import { isRoutine } from '../notable.ts';

export interface MissingMessage {
  readonly send: EventId;
  /** undefined: it is on its way, or waits for a paused process. */
  readonly loss?: EventId | undefined;
}

/** In the order of sending. A message counts until a later one of its type arrives on its link; a request, anywhere. */
export function missingMessages(
  run: Simulation,
  { process, from, until = run.reached, isUnsent }: Job,
): readonly MissingMessage[] {
  const { trace } = run;
  const first = trace.countAt(from - 1);
  const end = isUnsent ? first : trace.countAt(until);
  const lane = trace.lanes.indexOf(process ?? '');
  const invoke = trace.calls(first, end).find((id) => trace.kind(id) === 'invoke' && trace.lane(id) === lane);
  const caused = new Set([invoke]);
  const keyOf = (send: EventId) =>
    `${trace.from(send) === lane && invoke !== undefined ? '' : trace.subject(send)} ${trace.word(send)}`;
  const open = new Map<string, MissingMessage[]>();
  const losses = new Map<EventId, EventId>();
  for (let id = first; id < end; id += 1) {
    const cause = trace.cause(id);
    const kind = trace.kind(id);
    const isStart = invoke === undefined && (trace.at(id) === from || (kind === 'timer' && trace.lane(id) === lane));
    if (isStart || caused.has(cause)) caused.add(id);
    if (kind === 'lost') losses.set(cause, id);
    if (kind === 'receive')
      open.set(
        keyOf(cause),
        open.get(keyOf(cause))?.filter(({ send }) => send !== cause && trace.at(send) >= trace.at(cause)) ?? [],
      );
    if (kind !== 'send' || !caused.has(id) || isRoutine(run, id)) continue;
    if (!open.has(keyOf(id))) open.set(keyOf(id), []);
    open.get(keyOf(id))?.push({ send: id });
  }
  return [...open.values()]
    .flat()
    .sort((a, b) => a.send - b.send)
    .map(({ send }) => ({ send, loss: losses.get(send) }));
}
