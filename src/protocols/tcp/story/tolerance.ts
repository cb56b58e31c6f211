import { eventsOfKind, type Incident, reasonTable, type Tolerance, timersOnly } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';

type Run = Incident<typeof messages, typeof steps>;

export const tolerance: Tolerance = {
  despite: ['no-checksum', 'no-retransmission', 'no-time-wait', 'ignore-the-window', 'no-probes'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'clock' }).tolerated(timersOnly),
    when({ on: ['crash', 'wipe'] })
      .and(isConnected)
      .harmful('TCP keeps a connection only in memory, so {process} forgets it.'),
    when({ on: 'duplicate', hits: 'one', types: ['Data'] })
      .and(({ later, to, payload }) =>
        later('discard', to).some(({ detail }) => detail.reason === 'duplicate' && detail.seq === payload('Data')?.seq),
      )
      .tolerated('The sequence number tells {to} that it already has these bytes, so it discards the copy.'),
    // A copy that finds its connection closed is answered with a reset.
    when({ on: 'duplicate', hits: 'one', types: ['ACK'] })
      .and(({ sent, trace, arrivals }) => sent().every(({ id }) => trace.cause(id) !== arrivals[1]?.id))
      .tolerated('The copy confirms nothing new, and {to} suspects a loss only after three duplicate acks.'),
    when({ on: ['drop', 'delay'], hits: 'one', types: ['ACK'] })
      .and(isCoveredInTime)
      .tolerated('Acks are cumulative: a later one tells {to} all that this one would have told it.'),
  ]),
};

function isConnected({ earlier, process, trace, at }: Run): boolean {
  const last = earlier('state', process).at(-1);
  if (last === undefined || ['CLOSED', 'LISTEN', 'TIME-WAIT'].includes(last.detail.state)) return false;
  return !eventsOfKind(trace, 'crash').some(
    (id) => id > last.id && trace.at(id) < at && trace.lane(id) === trace.lane(last.id),
  );
}

/** Whether a later ack of the same end arrives first, and before the other end times out. */
function isCoveredInTime({ received, trace, send, from }: Run): boolean {
  const next = received().find((one) => one.send >= send && one.from === from);
  if (next === undefined || next.send === send || !['ACK', 'Data', 'FIN'].includes(next.type)) return false;
  const timers = eventsOfKind(trace, 'timer').filter(
    (id) => send < id && id < next.id && trace.lane(id) === trace.to(send),
  );
  return !timers.some((id) => ['retransmit', 'persist'].includes(trace.word(id)));
}
