/** What really became of each request, which its client cannot know: read from the trace up to a moment. */

import type { EventId, Micros, ProcessId, Scan, StepsOf, Trace, TrueTime } from '../../sim/define.ts';
import { messageAt, messages, stepAt, type steps } from './messages.ts';

export interface RequestOutcome {
  readonly client: ProcessId;
  readonly server: ProcessId;
  readonly request: number;
  readonly send: EventId;
  readonly sentAt: TrueTime;
  readonly op: string;
  /** What the client holds of it. */
  readonly seen: 'waiting' | 'answered' | 'unknown' | 'failed';
  /** When the client made up its mind, µs after its send. */
  readonly after: Micros | null;
  readonly truth:
    | 'on the way'
    | 'request lost'
    | 'with the server'
    | 'done, reply on the way'
    | 'done, reply lost'
    | 'done, reply came';
}

type Draft = { -readonly [Field in keyof RequestOutcome]: RequestOutcome[Field] };

/** Of every request, in order. */
export function scanOutcomes(): Scan<readonly RequestOutcome[]> {
  const drafts = new Map<string, Draft>();

  const read = (trace: Trace, id: EventId) => {
    const kind = trace.kind(id);
    if (kind === 'send') begin(drafts, trace.lanes[trace.lane(id)] ?? '', id, trace);
    else if (kind === 'step') handleStep(drafts, stepAt(trace, id));
    else if (kind === 'receive' || kind === 'lost') endFlight(drafts, trace, id);
  };
  return { read, result: () => [...drafts.values()] };
}

function begin(drafts: Map<string, Draft>, client: ProcessId, send: EventId, trace: Trace): void {
  const message = messageAt(trace, send);
  if (message?.type !== 'Request') return;
  const { request } = message.payload;
  drafts.set(`${client} ${request}`, {
    client,
    server: trace.lanes[trace.to(send)] ?? '',
    request,
    send,
    sentAt: trace.at(send),
    op: messages.Request.caption(message.payload),
    seen: 'waiting',
    after: null,
    truth: 'on the way',
  });
}

function handleStep(drafts: Map<string, Draft>, step: StepsOf<typeof steps> | undefined): void {
  if (step?.name !== 'apply' && step?.name !== 'report') return;
  const { name, process, detail, at } = step;
  const draft = drafts.get(`${name === 'apply' ? detail.client : process} ${detail.request}`);
  if (draft === undefined) return;
  if (name === 'apply') draft.truth = 'done, reply on the way';
  if (name !== 'report') return;
  draft.seen = detail.outcome;
  draft.after = at - draft.sentAt;
}

/** A message has ended: the send that began it says which, for a loss has no payload of its own. */
function endFlight(drafts: Map<string, Draft>, trace: Trace, id: EventId): void {
  const send = trace.cause(id);
  if (send < 0) return;
  const request = messageAt(trace, send)?.payload.request;
  const isRequest = trace.word(send) === 'Request';
  const client = trace.lanes[isRequest ? trace.lane(send) : trace.to(send)] ?? '';
  const draft = drafts.get(`${client} ${request}`);
  if (draft === undefined) return;
  if (trace.kind(id) === 'lost') {
    if (isRequest && draft.truth === 'on the way') draft.truth = 'request lost';
    if (!isRequest && draft.truth === 'done, reply on the way') draft.truth = 'done, reply lost';
  } else if (isRequest) {
    if (draft.truth === 'on the way' || draft.truth === 'request lost') draft.truth = 'with the server';
  } else {
    draft.truth = 'done, reply came';
    if (draft.seen !== 'waiting') return;
    draft.seen = 'answered';
    draft.after = trace.at(id) - draft.sentAt;
  }
}
