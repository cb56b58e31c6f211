/** Segments in the numbers of the cards: bytes count from 1, not from the connection's random initial number. */
import type { EventId, RunSoFar } from '../../toolkit.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import { isIntact } from '../algorithm/segment.ts';
import { distance } from '../algorithm/sequence.ts';
import { type SpaceSettings, spaceOf } from '../algorithm/state.ts';

const ORDINALS = ['1st ', '2nd ', '3rd '];

/** `hasWindow`: an acknowledgement also says how much room there is. */
export function relativeCaption(send: EventId, { scenario, trace }: RunSoFar, hasWindow: boolean): string | undefined {
  const message = messageAt(trace, send);
  if (message?.type !== 'Data' && message?.type !== 'ACK') return message?.type;
  const { seq, ack, data, window: room } = message.payload;
  const option = (name: keyof SpaceSettings) => Number(scenario.options[name] ?? options[name].fallback);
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
    const recent = stepsIn('segment', trace, { ...before, latest: ORDINALS.length + 2 });
    const repeats = recent.filter(({ detail }) => detail.ack === ack).length - 1;
    return repeats > 0 ? `${ORDINALS[repeats - 1] ?? ''}duplicate ack: ${next}` : `ack: next is ${next}`;
  }
  const first = distance(stepsIn('open', trace, before)[0]?.detail.iss ?? 0, seq, space);
  return data.length === 1 ? `byte ${first}` : `bytes ${first}–${first + data.length - 1}`;
}

/** Adds what is special about a segment with data. */
export function arrowCaption(send: EventId, run: RunSoFar, hasWindow: boolean): string | undefined {
  const { trace } = run;
  const caption = relativeCaption(send, run, hasWindow);
  const message = messageAt(trace, send);
  if (message?.type !== 'Data') return caption;
  if (!isIntact(message.payload)) return `corrupted ${caption}`;
  const { probe, again } = stepsIn('segment', trace, { events: send, latest: 1 })[0]?.detail ?? {};
  return probe ? `probe: ${caption}` : again ? `${caption} again` : caption;
}
