/** Indirect pings get around a broken link. */
import { say, type Words } from '#say';
import { eventsOfKind, type Fault, type FaultedRun, type Tolerance } from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['no-indirect-ping', 'ignore-incarnations'],
  ofFault: (fault, run) => whyTolerated(fault, run),
  recoveries: ({ trace }) =>
    stepsIn('indirect-ack', trace).map(({ at, process, detail: { member } }) => ({
      at,
      process,
      without: [member],
      text: say`${process} asks other nodes to ping ${member}, and gets the ack through one of them.`,
    })),
};

function whyTolerated(fault: Fault, { scenario: { flaws }, trace, world, hit }: FaultedRun): Words | undefined {
  if (fault.kind === 'duplicate')
    return flaws.includes('ignore-incarnations')
      ? undefined
      : 'A probe needs only one ack, and a node ignores news that it already has.';
  const suspects = stepsIn('suspect', trace)
    .filter(({ at }) => at >= fault.at)
    .map(({ detail }) => detail.member);
  if (fault.kind === 'wipe' || (fault.kind === 'crash' && fault.until !== undefined)) {
    const isMissed = stepsIn('no-ack', trace).some(
      ({ at, detail }) => at >= fault.at && detail.member === fault.process,
    );
    const isBack = world.processes.some(({ id, status }) => id === fault.process && status === 'up');
    const isEverSuspected = stepsIn('suspect', trace).some(({ detail }) => detail.member === fault.process);
    if (!isBack || isEverSuspected || (isMissed && hit.length > 0)) return undefined;
    return say`${fault.process} is back before a probe of it fails, so nobody suspects it.`;
  }
  if (fault.kind === 'crash')
    return suspects.includes(fault.process) &&
      stepsIn('refute', trace, { process: fault.process }).every(({ at }) => at < fault.at) &&
      stepsIn('remove', trace).some(({ at, detail }) => at > fault.at && detail.member === fault.process)
      ? say`One failed probe of ${fault.process} is enough: the suspicion spreads on pings and acks, and nobody refutes it.`
      : undefined;
  if (fault.kind === 'trigger')
    return fault.timer === 'pingTimeout' &&
      stepsIn('no-ack', trace, { process: fault.process }).some(
        ({ at, detail }) => at === fault.at && detail.helpers.length > 0,
      )
      ? 'An early ping timeout only calls in the helpers: a node is suspected only when the period ends.'
      : undefined;
  const [send, other] = hit;
  if (send === undefined || other !== undefined || (fault.kind !== 'drop' && fault.kind !== 'delay')) return undefined;
  const probe = payloadAt('Ping', trace, send) ?? payloadAt('Ack', trace, send) ?? payloadAt('PingReq', trace, send);
  if (probe === undefined || suspects.includes(probe.target) || flaws.includes('no-indirect-ping')) return undefined;
  const periodEnd = stepsIn('probe', trace, { process: probe.prober }).find(({ id }) => id > send)?.id ?? Infinity;
  const isAcked = eventsOfKind(trace, 'receive').some((id) => {
    const ack = payloadAt('Ack', trace, id);
    return (
      id < periodEnd &&
      ack?.prober === probe.prober &&
      ack.sequence === probe.sequence &&
      trace.lanes[trace.lane(id)] === ack.prober
    );
  });
  return isAcked
    ? say`${probe.prober} needs only one ack of ${probe.target} before its period ends, directly or through a helper.`
    : undefined;
}
