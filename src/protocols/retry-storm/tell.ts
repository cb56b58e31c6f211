/** The sentence of the moment: whether the port works for requests that somebody still waits for. */
import { stateOf, type TraceEvent, type World } from '../../sim/define.ts';
import { detailOf } from './messages.ts';
import { port } from './port.ts';
import { queueOf } from './queue-state.ts';

/** Replies between two sentences: one can read them. */
const EVERY = 50;

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind !== 'step') return undefined;
  if (event.name === 'role' && event.at === 0) return opening(world());
  const served = detailOf('serve', event)?.served;
  if (served === undefined || served % EVERY !== 0) return undefined;
  const queue = queueOf(world());
  const stale = queue.filter(({ wanted }) => !wanted).length;
  if (queue.length <= 2) return 'The queue is short: replies come in time.';
  if (stale === 0) return `${queue.length} requests wait in the queue. Their senders still wait for the replies.`;
  return `${stale} of ${queue.length} requests in the queue have already timed out. Nobody waits for their replies.`;
}

function opening({ processes }: World): string | undefined {
  const state = processes.map(({ snapshot }) => stateOf(port, snapshot)).find((one) => one !== undefined);
  if (state === undefined) return undefined;
  const rate = Math.round(1_000_000 / state.service);
  return `${processes.length - 1} senders share one port, which can answer ${rate} requests per second.`;
}
