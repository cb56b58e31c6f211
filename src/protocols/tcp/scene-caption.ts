/** Segments in the numbers of the cards: bytes count from 1, not from the connection's random initial number. */
import type { EventId, RunSoFar, Trace } from '../../core/sim/define.ts';
import { messageAt, stepsIn } from './messages.ts';
import { options } from './options.ts';
import { distance } from './sequence.ts';
import { spaceOf } from './state.ts';

/** Events after an ack that are searched for its effect. */
const LOOKED_AT = 200;

/** `hasWindow`: an acknowledgement also says how much room there is. */
export function relativeCaption(send: EventId, { scenario, trace }: RunSoFar, hasWindow: boolean): string | undefined {
  const message = messageAt(trace, send);
  if (message?.type !== 'Data' && message?.type !== 'ACK') return message?.type;
  const { seq, ack, data, window: room } = message.payload;
  const option = (name: keyof Parameters<typeof spaceOf>[0]) =>
    Number(scenario.options[name] ?? options[name].fallback);
  const space = spaceOf({
    bytes: option('bytes'),
    answer: option('answer'),
    buffer: option('buffer'),
    sequenceBits: option('sequenceBits'),
  });
  const before = { process: trace.lanes[trace.lane(send)] ?? '', events: send, latest: 1 };
  if (message.type === 'ACK') {
    const next = distance(stepsIn('meet', trace, before)[0]?.detail.irs ?? 0, ack, space);
    if (hasWindow) return `ack: next ${next}, room ${room}`;
    return startsFastRetransmit(send, trace) ? `3rd duplicate ack: ${next}` : `ack: next is ${next}`;
  }
  const first = distance(stepsIn('open', trace, before)[0]?.detail.iss ?? 0, seq, space);
  return data.length === 1 ? `byte ${first}` : `bytes ${first}–${first + data.length - 1}`;
}

function startsFastRetransmit(send: EventId, trace: Trace): boolean {
  return stepsIn('window', trace, { events: Math.min(trace.length, send + LOOKED_AT), latest: 20 }).some(
    ({ id, detail }) => detail.reason === 'fast-retransmit' && trace.cause(trace.cause(id)) === send,
  );
}
