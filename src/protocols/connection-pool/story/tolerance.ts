/** What becomes of the request whose segment a fault hits. */
import { type Fault, harmful, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { CLIENT, messageAt, SERVER, stepsIn } from '../algorithm/messages.ts';

type Run = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = { ofFault };

function ofFault(fault: Fault, { trace, hit }: Run): Why | undefined {
  if (fault.kind === 'wipe' && fault.process === SERVER)
    return tolerated(`In this model ${SERVER} stores nothing: it just answers each segment.`);
  const [send, second] = hit;
  const message = send !== undefined && second === undefined && 'message' in fault && messageAt(trace, send);
  if (!message) return undefined;
  const { port, request } = message.payload;
  if (fault.kind === 'duplicate')
    return tolerated(`${CLIENT} takes at most one answer to each segment, and discards any other.`);
  const reaches = (name: 'answer' | 'time-out' | 'time-wait') =>
    stepsIn(name, trace).some(({ detail }) => detail.request === request);
  if (message.type === 'Fin' || message.type === 'FinAck')
    return tolerated(
      reaches('time-wait') &&
        `${CLIENT} waits for the FIN-ACK only until its timeout, so socket ${port} goes into TIME-WAIT either way.`,
    );
  if (reaches('answer')) return tolerated(`${CLIENT} still gets response ${request} before its timeout.`);
  if (!reaches('time-out')) return undefined;
  if (fault.kind === 'drop') return harmful(`In this model nothing is sent again, so request ${request} times out.`);
  return harmful(
    `${CLIENT} gives up request ${request} and its connection at the timeout, so the late answer is of no use.`,
  );
}
