/** The packets, and what the switch does with each slot of the line. */

import { count, type Effect, type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import { PHONE } from './cast.ts';

/** Each sender numbers its packets from 1. */
export type Packet = { readonly sender: ProcessId; readonly number: number };
/** `ahead`: the packets that it finds in the switch. */
export type Arrival = Packet & { readonly ahead: number };
/** `queued`: the packets that stay in the switch. */
export type Slot = { readonly queued: number };
export type Unused = Slot & { readonly owner: ProcessId };
export type Burst = { readonly packets: number; readonly gap: number };

export const messages = {
  Voice: message<Packet>({ tone: 'leading', caption: ({ number }) => `voice ${number}` }),
  Data: message<Packet>({ tone: 'following', caption: ({ number }) => `data ${number}` }),
};

export const steps = {
  file: (who: ProcessId, { packets }: Burst) => `${who} begins a file of ${count(packets, 'packet')}`,
  enqueue: (who: ProcessId, { sender, number }: Arrival) => `${who} stores packet ${number} of ${sender}`,
  overflow: (who: ProcessId, { sender, number }: Arrival) => `${who} drops packet ${number} of ${sender}`,
  forward: (who: ProcessId, { sender, number }: Packet & Slot) =>
    `${who} puts packet ${number} of ${sender} on the line`,
  unused: (who: ProcessId, _: Unused) => `${who} leaves a slot unused`,
  arrive: (who: ProcessId, { sender, number }: Packet) => `${who} has packet ${number} of ${sender}`,
};

export type LineEvent = EventsOf<typeof messages>;
const { send, ...vocabulary } = vocabularyOf(messages, steps);
export const { step, stepAt, stepOf, stepsIn, messageAt } = vocabulary;

export function sendPacket(to: ProcessId, packet: Packet): Effect {
  return send(to, packet.sender === PHONE ? 'Voice' : 'Data', packet);
}
