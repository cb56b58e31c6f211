/** Why the page does not wait for an acknowledgement, and why a copy does no harm. */
import { say } from '#say';
import { type Fault, type FaultedRun, ifHarmless, type Tolerance, type Why } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['deliver-out-of-order', 'no-de-duplication', 'no-retransmission'],
  ofFault,
};

function ofFault(fault: Fault, { scenario: { flaws }, trace, hit }: FaultedRun): Why {
  const { kind } = fault;
  const dropsCopies = !flaws.includes('no-de-duplication');
  if (kind === 'trigger' && fault.timer === 'retransmit')
    return (
      dropsCopies &&
      stepsIn('declare-lost', trace, { process: fault.process }).some(({ at }) => at === fault.at) &&
      say`The timer only makes ${fault.process} send one packet again, and a browser drops a packet that it already has.`
    );
  const [send, second] = hit;
  if (send === undefined || second !== undefined || (kind !== 'drop' && kind !== 'delay')) return undefined;
  const from = trace.lanes[trace.from(send)];
  if (trace.word(send) === 'Ack') {
    if (flaws.includes('no-retransmission'))
      return say`${from} already has the packet, and this server never sends one again, so the ack changes nothing.`;
    const text = say`${from} already has the packet, so without the ack the server at worst sends a needless copy.`;
    // An ack also reveals earlier losses, so the page may wait longer without it.
    return dropsCopies ? ifHarmless(text) : undefined;
  }
  return (
    trace.word(send) === 'GetAck' && say`${from} already has the request, so its response does not depend on this ack.`
  );
}
