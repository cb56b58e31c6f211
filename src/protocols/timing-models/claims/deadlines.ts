/** A missed deadline is the collector's fault if a pause that needs more than r has kept the request for more than r. */
import { broken, type Claim, type EventId, inMs, type TraceEvent, type TrueTime } from '../../toolkit.ts';
import { pauseFor } from '../algorithm/collector.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';
import { hasCollector } from '../algorithm/options.ts';

interface Memory {
  readonly isBoundTooShort?: true;
  /** The latest request, until its reply arrives. */
  readonly asked?: { readonly id: EventId; readonly at: TrueTime; readonly request: number } | undefined;
  /** The latest pause, and the µs that it needs. */
  readonly pause?: { readonly id: EventId; readonly length: number } | undefined;
  /** The request's wait for the end of a pause. */
  readonly wait?: { readonly pause: Memory['pause']; readonly from: TrueTime; readonly until?: TrueTime } | undefined;
}

export const meetsDeadlines: Claim<Memory> = {
  id: 'meets-deadlines',
  claim: 'No garbage collection makes a request miss its deadline of 2d + r.',
  source: 'Kleppmann: Designing Data-Intensive Applications, ch. 8',
  on: ['ask', 'suspect', 'collect', 'defer', 'collected', 'receive', 'crash'],
  start: {},
  observe(memory, world, event) {
    if (!world.option('realTime')) return [memory, undefined];
    if (world.delayBound < pauseFor(1)) return [{ isBoundTooShort: true }, undefined];
    const { asked, wait } = memory;
    const bound = world.delayBound;
    const next = follow(memory, event);
    if (!asked || !wait?.pause || event.at - asked.at <= 3 * bound) return [next, undefined];
    if (Math.min(wait.pause.length, (wait.until ?? event.at) - wait.from) <= bound) return [next, undefined];
    const message = `Request ${asked.request} misses its deadline of ${inMs(3 * bound, 0)}, because ${world.processes[1]} needs ${inMs(wait.pause.length, 0)} to collect garbage.`;
    return [
      next,
      broken(
        [asked.id, wait.pause.id, event.id].sort((a, b) => a - b),
        message,
      ),
    ];
  },
  inapplicable: ({ isBoundTooShort }, { scenario }) => {
    if (isBoundTooShort) return 'even the shortest pause takes longer than r.';
    return hasCollector(scenario) ? undefined : 'the server collects no garbage.';
  },
};

function follow(memory: Memory, event: TraceEvent): Memory {
  const { asked, pause, wait } = memory;
  const { id, at } = event;
  const step = stepOf(event);
  const message = event.kind === 'receive' ? messageOf(event) : undefined;
  if (message?.type === 'Reply' && message.payload.request === asked?.request) return { pause };
  if (event.kind === 'crash') return { asked, pause };
  if (step?.name === 'ask') return { pause, asked: { id, at, request: step.detail.request } };
  if (step?.name === 'collect') return { ...memory, pause: { id, length: step.detail.length } };
  if (step?.name === 'defer' && step.detail.request === asked?.request)
    return { ...memory, wait: wait ?? { pause, from: at } };
  if (step?.name === 'collected' && wait) return { ...memory, wait: { until: at, ...wait } };
  return memory;
}
