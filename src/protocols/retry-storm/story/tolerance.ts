/** Why one message or one sender makes little difference. */
import { durationsOnly, type Fault, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';
import { isPort } from '../algorithm/options.ts';

type Run = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = { ofClock: durationsOnly, ofFault };

function ofFault(fault: Fault, run: Run): Why | undefined {
  if ('message' in fault) return ofMessage(fault, run);
  if (fault.kind === 'cut' || fault.kind === 'isolate' || fault.kind === 'partition') {
    const { until = Infinity } = fault;
    const isRetried = stepsIn('done', run.trace).some(({ at, detail }) => at > until && detail.attempt > 1);
    return tolerated(
      run.hit.length > 0 &&
        isRetried &&
        'A request without a reply is retried, and gets through once the link works again.',
    );
  }
  if (fault.kind !== 'crash' && fault.kind !== 'wipe') return undefined;
  if (!isPort(fault.process))
    return tolerated(
      `${fault.process} forgets its open requests and does not retry them, so the server gets no extra load.`,
    );
  return tolerated(
    stepsIn('done', run.trace).some(({ at, detail }) => at > fault.at && detail.attempt > 1) &&
      'The server forgets its queue, but the senders retry each request that gets no reply.',
  );
}

function ofMessage({ kind }: Fault, { trace, hit }: Run): Why | undefined {
  const [send, second] = hit;
  const message = send !== undefined && second === undefined && messageAt(trace, send);
  if (send === undefined || !message) return undefined;
  const { request, attempt } = message.payload;
  const process = trace.lanes[message.type === 'Request' ? trace.from(send) : trace.to(send)] ?? '';
  if (kind === 'duplicate')
    return tolerated(
      message.type === 'Request'
        ? `The copy costs the server at most one place in its queue, and ${process} uses at most one reply.`
        : `${process} uses at most one reply to a request, and ignores any other.`,
    );
  const ofRequest = (name: 'done' | 'retry') =>
    stepsIn(name, trace, { process }).find(({ id, detail }) => id > send && detail.request === request)?.detail;
  const answered = ofRequest('done')?.attempt;
  if (answered === attempt)
    return tolerated(`${process} still gets the reply to request ${request} before its timeout.`);
  if (answered !== undefined)
    return tolerated(
      `${process} retries request ${request} after its timeout, and try ${answered} is answered in time.`,
    );
  return tolerated(
    ofRequest('retry') &&
      `${process} retries request ${request} after its timeout, and one more try hardly changes the load.`,
  );
}
