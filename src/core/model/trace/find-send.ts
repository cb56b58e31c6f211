/** Looks up a message's `send` event by its address. */
import type { Address } from '../scenario.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

/** undefined if the trace has no such message. */
export function findSend(trace: Trace, address: Address): EventId | undefined {
  const [, link = '', digits] = /^(.+)\.(\d+)$/.exec(address) ?? [];
  // The name of a service, such as `lin-kv`, has a hyphen of its own.
  const fromLane = trace.lanes.findIndex((id) => link.startsWith(`${id}-`));
  const toLane = trace.lanes.findIndex((id) => link === `${trace.lanes[fromLane]}-${id}`);
  const number = Number(digits);
  if (fromLane < 0 || toLane < 0) return undefined;
  for (let counter = 1; counter <= trace.tickCount(fromLane); counter += 1) {
    const id = trace.tick(fromLane, counter);
    if (trace.kind(id) === 'send' && trace.number(id) === number && trace.to(id) === toLane) return id;
  }
  return undefined;
}
