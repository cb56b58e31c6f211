/** Why the page does not wait for an acknowledgement. */
import { type Fault, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';

type Run = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = { ofFault };

function ofFault({ kind }: Fault, { trace, hit }: Run): Why | undefined {
  const [send, second] = hit;
  if (send === undefined || second !== undefined || (kind !== 'drop' && kind !== 'delay')) return undefined;
  const from = trace.lanes[trace.from(send)];
  if (trace.word(send) === 'Ack')
    return tolerated(`${from} already has the packet, so without the ack the server at worst sends a needless copy.`);
  return tolerated(
    trace.word(send) === 'GetAck' && `${from} already has the request, so its response does not depend on this ack.`,
  );
}
