/** Indirect pings get around a broken link. */
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type Tolerance,
  type Trace,
  tolerated,
} from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  ofFault: (fault, { trace, hit }) => tolerated(whyTolerated(fault, hit, trace)),
  recoveries: ({ trace }) =>
    stepsIn('indirect-ack', trace).map(({ at, process, detail: { member } }) => ({
      at,
      process,
      without: [member],
      text: `${process} asks other nodes to ping ${member}, and gets the ack through one of them.`,
    })),
};

function whyTolerated(fault: Fault, hit: readonly EventId[], trace: Trace): string | undefined {
  if (fault.kind === 'duplicate') return 'A probe needs only one ack, and a node ignores news that it already has.';
  const suspects = stepsIn('suspect', trace)
    .filter(({ at }) => at >= fault.at)
    .map(({ detail }) => detail.member);
  if (fault.kind === 'wipe' || (fault.kind === 'crash' && fault.until !== undefined)) {
    const isMissed = stepsIn('no-ack', trace).some(
      ({ at, detail }) => at >= fault.at && detail.member === fault.process,
    );
    if (suspects.includes(fault.process) || (isMissed && hit.length > 0)) return undefined;
    return `${fault.process} is back before a probe of it fails, so nobody suspects it.`;
  }
  if (fault.kind === 'crash')
    return suspects.includes(fault.process) &&
      stepsIn('remove', trace).some(({ at, detail }) => at > fault.at && detail.member === fault.process)
      ? `One failed probe of ${fault.process} is enough: the suspicion spreads on pings and acks, and nobody refutes it.`
      : undefined;
  if (fault.kind === 'trigger')
    return fault.timer === 'pingTimeout'
      ? 'An early ping timeout only calls in the helpers: a node is suspected only when the period ends.'
      : undefined;
  const [send, other] = hit;
  if (send === undefined || other !== undefined || (fault.kind !== 'drop' && fault.kind !== 'delay')) return undefined;
  const probe = payloadAt('Ping', trace, send) ?? payloadAt('Ack', trace, send) ?? payloadAt('PingReq', trace, send);
  if (probe === undefined || suspects.includes(probe.target)) return undefined;
  const isAcked = eventsOfKind(trace, 'receive').some((id) => {
    const ack = payloadAt('Ack', trace, id);
    return (
      ack?.prober === probe.prober && ack.sequence === probe.sequence && trace.lanes[trace.lane(id)] === ack.prober
    );
  });
  return isAcked
    ? `${probe.prober} needs only one ack of ${probe.target} before its period ends, directly or through a helper.`
    : undefined;
}
