/** Indirect pings get around a broken link. */
import { say, type Words } from '#say';
import { type Incident, reasonTable, type Tolerance } from '../../toolkit.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';

type Run = Incident<typeof messages, typeof steps>;

export const tolerance: Tolerance = {
  despite: ['no-indirect-ping', 'ignore-incarnations'],
  recoveries: ({ trace }) =>
    stepsIn('indirect-ack', trace).map(({ at, process, detail: { member } }) => ({
      at,
      process,
      without: [member],
      text: say`${process} asks other nodes to ping ${member}, and gets the ack through one of them.`,
    })),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'duplicate', unless: ['ignore-incarnations'] }).tolerated(
      'A probe needs only one ack, and a node ignores news that it already has.',
    ),
    when({ on: ['crash', 'wipe'], restarts: true })
      .and(({ steps, process }) => steps('suspect').every(({ detail }) => detail.member !== process))
      .and(({ later, process, send }) => send < 0 || later('no-ack').every(({ detail }) => detail.member !== process))
      .tolerated('{process} is back before a probe of it fails, so nobody suspects it.'),
    when({ on: 'crash', namedBy: 'remove.member' })
      .and(({ restart, until }) => restart === undefined && until === Infinity)
      .tolerated(
        'One failed probe of {process} is enough: the suspicion spreads on pings and acks, and nobody refutes it.',
      ),
    when({ timer: 'pingTimeout' })
      .and(({ later, process, at }) =>
        later('no-ack', process).some((one) => one.at === at && one.detail.helpers.length > 0),
      )
      .tolerated('An early ping timeout only calls in the helpers: a node is suspected only when the period ends.'),
    when({ on: ['drop', 'delay'], hits: 'one', unless: ['no-indirect-ping'] }).tolerated(tellOtherAck),
  ]),
};

function tellOtherAck({ payload, later, received }: Run): Words | false {
  const probe = payload('Ping', 'Ack', 'PingReq');
  if (probe === undefined || later('suspect').some(({ detail }) => detail.member === probe.target)) return false;
  const { prober, target, sequence } = probe;
  const acks = received('Ack').filter(({ to, payload }) => to === prober && payload.prober === prober);
  const ack = acks.find(({ payload }) => payload.sequence === sequence);
  if (ack === undefined || later('probe', prober).some(({ id }) => id < ack.id)) return false;
  return say`${prober} needs only one ack of ${target} before its period ends, directly or through a helper.`;
}
