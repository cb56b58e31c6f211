/** A query that finds one event again: `3rd step role on S4`. It says what the event is, not its number. */
import type { Trace } from '../../core/sim/trace/trace.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';

/** Kinds whose word tells one event from another. */
const WORDED = new Set(['send', 'receive', 'lost', 'timer', 'step', 'clock']);

export function nameEvent(trace: Trace, event: EventId): string {
  const [kind, lane] = [trace.kind(event), trace.lane(event)];
  const word = WORDED.has(kind) ? trace.word(event) : undefined;
  let place = 0;
  for (let id = 0; id <= event; id += 1)
    if (trace.kind(id) === kind && trace.lane(id) === lane && (word === undefined || trace.word(id) === word))
      place += 1;
  return [
    ordinal(place),
    kind === 'invoke' ? 'operation' : KINDS.has(kind) ? kind : 'event',
    ...(word === undefined ? [] : [/^[A-Z]\w*$/.test(word) ? word : JSON.stringify(word)]),
    ...(lane < 0 ? [] : [`on ${trace.lanes[lane]}`]),
  ].join(' ');
}

const KINDS = new Set([...WORDED, 'crash', 'restart', 'pause', 'resume', 'respond', 'fault', 'moot']);

/** `first`, `2nd`, `3rd`, `11th`. */
function ordinal(place: number): string {
  if (place === 1) return 'first';
  const ending = place % 100 > 10 && place % 100 < 14 ? 'th' : (['th', 'st', 'nd', 'rd'][place % 10] ?? 'th');
  return `${place}${ending}`;
}
