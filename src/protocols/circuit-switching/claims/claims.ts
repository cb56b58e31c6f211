/** A circuit's guarantee. It is counted in slots, so it holds whatever the clocks and the other senders do. */

import { broken, type Claim, situationAt, type TraceEvent } from '../../toolkit.ts';
import { PHONE, SWITCH, sendersIn } from '../algorithm/cast.ts';
import { stepOf, steps } from '../algorithm/messages.ts';

/** The packets of the call in the switch, and the slots that have passed them by since the last one left. */
type Call = { readonly stored: number; readonly passed: number };

const EMPTY: Call = { stored: 0, passed: 0 };

export const reservedShare: Claim<Call> = {
  id: 'reserved-share',
  claim: 'With circuits, a waiting call gets a slot in every round, whatever the others send.',
  source: 'Kleppmann 2017, chapter 8',
  on: ['enqueue', 'forward', 'unused', 'crash'],
  start: EMPTY,
  observe(call, world, event) {
    if (event.process !== SWITCH || world.option('switching') !== 'circuit') return [call, undefined];
    const next = follow(call, event);
    if (next.passed < sendersIn(world.processes).length) return [next, undefined];
    return [
      next,
      broken(
        [event.id],
        `${PHONE} has a packet waiting, but ${SWITCH} gives it none of ${next.passed} slots in a row.`,
      ),
    ];
  },
  inapplicable: (_, { option }) =>
    option('switching') === 'circuit' ? undefined : 'packet switching reserves nothing.',
};

function follow(call: Call, event: TraceEvent): Call {
  if (event.kind === 'crash') return EMPTY;
  const { stored, passed } = call;
  const found = stepOf(event);
  if (found?.name === 'enqueue') return found.detail.sender === PHONE ? { stored: stored + 1, passed } : call;
  if (found?.name === 'forward' && found.detail.sender === PHONE) return { stored: stored - 1, passed: 0 };
  return found && stored > 0 ? { stored, passed: passed + 1 } : call;
}

export const overflow = situationAt(steps, 'overflow', { id: 'overflow', title: 'The switch drops a packet' });
