/** Tells who waits for the line, and when a slot is wasted. */

import { say, type Words } from '#say';
import { type AtStep, count, narration, type Telling } from '../../toolkit.ts';
import { PHONE, SWITCH, sendersIn } from '../algorithm/cast.ts';
import { packetGap } from '../algorithm/ends.ts';
import type { Arrival, Burst, messages, Packet, Slot, steps, Unused } from '../algorithm/messages.ts';
import { hasCircuits, mayUseSlot, switchIn } from '../algorithm/switch.ts';

const focus = { chain: 1, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    file: ofFile,
    enqueue: ofVoice,
    forward: ofReserved,
    unused: ofUnused,
    overflow: ({ who, detail: { sender }, world }) => ({
      title: 'A packet is dropped',
      text: say`${who} drops a packet of ${sender}, because ${hasCircuits(switchIn(world())) ? 'its circuit' : 'the shared queue'} is full.`,
      plain: say`${who} drops a packet of ${sender}.`,
      weight: 'harm',
      focus,
    }),
  },
});

function ofFile({ who, detail: { packets }, world, departed }: AtStep<Burst>): Telling {
  const state = switchIn(world());
  const plain = say`${who} begins a file of ${count(packets, 'packet')}.`;
  if (departed(mayUseSlot, SWITCH)) return { title: 'A file begins', text: plain, plain, focus };
  const speed = hasCircuits(state)
    ? say`Its circuit has 1 slot in ${state.senders.length}, even if the others are unused.`
    : say`It reserves nothing, and sends them in one burst.`;
  return { title: 'A file begins', text: say`${plain} ${speed}`, plain, rule: packetGap, assumes: [mayUseSlot], focus };
}

/** A queue of this many rounds of slots is told as a long one. */
const LONG_QUEUE = 3;

function ofVoice({ who, detail: { sender, ahead }, scenario }: AtStep<Arrival>): Telling | undefined {
  if (sender !== PHONE) return undefined;
  const round = sendersIn(scenario.processes).length;
  const plain = say`A packet of the call finds ${ahead === 0 ? 'no other packet' : count(ahead, 'packet')} at ${who}.`;
  const telling = (title: string, more: Words, weight: Telling['weight'] = 'turn'): Telling => ({
    title,
    text: say`${plain} ${more}`,
    weight,
    plain,
    assumes: [mayUseSlot],
    focus,
  });
  if (scenario.options.switching === 'circuit') return undefined;
  if (ahead === 0) return telling('The queue is empty', say`It can take the next slot.`);
  if (ahead < round) return undefined;
  return ahead < LONG_QUEUE * round
    ? telling(
        'The call must queue',
        say`Packets have come faster than the line has carried them, so it must queue.`,
        'key',
      )
    : telling(
        'The queue is long',
        say`Nothing is reserved for the call, so its delay depends on what the others send.`,
        'key',
      );
}

function ofReserved({
  who,
  detail: { sender, queued },
  scenario,
  decided,
  departed,
}: AtStep<Packet & Slot>): Telling | undefined {
  if (scenario.options.switching !== 'circuit' || sender !== PHONE) return undefined;
  if (decided(mayUseSlot)?.departs)
    return {
      title: 'A slot out of turn',
      text: say`${who} ignores the reservations, and sends a packet of the call in another sender’s slot.`,
      despite: [mayUseSlot],
      focus,
    };
  if (departed(mayUseSlot, who)) return undefined;
  if (queued === 0) {
    const text = say`${who} sends a packet of the call. 1 slot in ${sendersIn(scenario.processes).length} is reserved for it: that is its circuit.`;
    return { title: 'The call has a circuit', text, focus };
  }
  const text = say`${who} sends the call’s next packet in its reserved slot. Other senders cannot take that slot, so they add no delay.`;
  return { title: 'The call keeps its slot', text, weight: 'key', rule: mayUseSlot, focus };
}

function ofUnused({ who, detail: { owner, queued }, decided }: AtStep<Unused>): Telling | undefined {
  // A single packet is usually the call's, which needs no more slots than it has.
  if (queued < 2 || decided(mayUseSlot)?.departs) return undefined;
  const text = say`${who} has no packet of ${owner}, so that slot stays unused. Other senders have data, but may not take it.`;
  return { title: 'A slot is wasted', text, weight: 'key', rule: mayUseSlot, focus };
}
