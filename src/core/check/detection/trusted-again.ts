/**
 * The claim that a suspected process is trusted again once it is heard from (Chandra & Toueg 1996, §3, on Ω and ◊P).
 */

import type { ProcessId } from '../../model/scenario.ts';
import type { EventId, TraceEvent } from '../../model/trace/trace-event.ts';
import type { LiveWorld, Monitor } from '../../sim/protocol/claims.ts';
import { type Opinions, opinionsAfter } from './opinions.ts';

/** The claim fails at this many ignored signs of life. A correct detector needs only one. */
const ENOUGH_SIGNS = 3;

interface Memory {
  readonly opinions: Opinions;
  /** Signs of life since the suspicion began, keyed by observer and suspect (`S1 S2`). */
  readonly signs: Readonly<Record<string, number>>;
  readonly status: 'none' | 'settled' | 'overdue';
}

/** The process that this event shows to be alive, if any. */
type SignOf = (world: LiveWorld, event: TraceEvent) => ProcessId | undefined;

/** Pass `step` if `signOf` reads a step instead of received messages. */
export function trustedAgain(signOf: SignOf, step?: string): Monitor<Memory> {
  return {
    id: 'trusted-again',
    claim: 'A suspected process whose messages arrive again is eventually trusted again.',
    type: 'liveness',
    source: 'Chandra & Toueg 1996, §2.2 and figure 10',
    on: ['suspect', 'trust', 'crash', step ?? 'receive'],
    start: { opinions: {}, signs: {}, status: 'none' },
    observe(memory, world, event) {
      const opinions = opinionsAfter(memory.opinions, event);
      const subject = signOf(world, event);
      if (subject !== undefined && event.process !== undefined) {
        const suspicion = opinions[event.process]?.[subject];
        if (suspicion === undefined) return [memory, undefined];
        const pair = `${event.process} ${subject}`;
        const count = (memory.signs[pair] ?? 0) + 1;
        const now: Memory = { ...memory, signs: { ...memory.signs, [pair]: count } };
        if (count < ENOUGH_SIGNS || memory.status === 'overdue') return [now, undefined];
        return [{ ...now, status: 'overdue' }, overdue(event.process, subject, count, suspicion.event, event.id)];
      }
      if (event.kind !== 'step' || event.name === step) return [{ ...memory, opinions }, undefined];
      const pair = `${event.process} ${String(event.detail.process)}`;
      const { [pair]: _, ...signs } = memory.signs;
      const now: Memory = { ...memory, opinions, signs };
      if (event.name !== 'trust' || memory.status === 'overdue' || memory.status === 'settled') return [now, undefined];
      return [
        { ...now, status: 'settled' },
        { holds: true, events: [], message: 'Suspicions are withdrawn as soon as their subject is heard.' },
      ];
    },
    conclude: ({ status }) =>
      status === 'none' ? { holds: true, events: [], message: 'Nobody who is suspected was heard again.' } : undefined,
  };
}

function overdue(observer: ProcessId, subject: ProcessId, count: number, suspicion: EventId, sign: EventId) {
  return {
    holds: false,
    events: [suspicion, sign],
    message: `${observer} has heard ${subject} ${count} times since it began to suspect it, and suspects it still.`,
  };
}

/** Treats messages of these types as signs of life from their sender. */
export function heard(...types: readonly string[]): SignOf {
  return (_, event) => (event.kind === 'receive' && types.includes(event.type) ? event.from : undefined);
}
