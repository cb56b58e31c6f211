import type { EventId, Incident, ProcessId, Tolerance } from '../../toolkit.ts';
import { isSame, isServer, reasonTable } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { SERVICES } from '../algorithm/options.ts';
import { lostStep } from './outcome.ts';

type Run = Incident<typeof messages, typeof steps>;

const isService = (id: ProcessId): boolean => SERVICES.includes(id);
const ackedBy = (run: Run): EventId => run.trace.cause(run.trace.cause(messageIn(run).id));
const isIgnored = ({ steps, trace }: Run, arrival?: EventId): boolean =>
  steps('ignore').some(({ id }) => trace.cause(id) === arrival);

export const tolerance: Tolerance = {
  despite: ['no-outbox', 'compensation-not-idempotent', 'no-compensation'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { provided: (run) => !lostStep(run) },
    { names: { sender: (run) => messageIn(run).from, receiver: (run) => messageIn(run).to } },
    when({ on: ['loss', 'delay'] })
      .and((run) => messageIn(run).type === 'Ack' && repeatsOf(run, ackedBy(run)).some((one) => isIgnored(run, one)))
      .tolerated(
        'Without an ack, {receiver} sends its message again, but {sender} recognizes it and takes no step twice.',
      ),
    when({ on: ['loss', 'delay'] })
      .and(
        (run) =>
          messageIn(run).type !== 'Ack' &&
          repeatsOf(run, messageIn(run).id).some((one) => one < (messageIn(run).arrival ?? Infinity)),
      )
      .tolerated('{sender} keeps its message in its outbox, and sends it again until {receiver} acknowledges it.'),
    when({ on: 'duplicate' })
      .and((run) => run.type !== 'Ack' && messageIn(run).type && isIgnored(run, run.arrivals[1]?.id))
      .tolerated('{to} records what it did for each order, so it takes no step twice.'),
    when({ on: 'delay' })
      .and((run) => run.type !== 'Ack' && messageIn(run).arrival && !isIgnored(run, messageIn(run).arrival))
      .tolerated('A saga has no deadline: {to} takes its step whenever the message arrives.'),
    when({ on: 'trigger', process: isService, unless: ['compensation-not-idempotent'] }).tolerated(
      'A message may be sent early or twice: its receiver takes each step only once.',
    ),
    when({ on: 'crash', process: isService, restarts: true, followedBy: 'decide', unless: ['no-outbox'] })
      .and(({ sent, process, at }) => sent().some((one) => one.from === process && one.at > at))
      .tolerated('{process} keeps its steps and its outbox on disk, so it carries on after its restart.'),
  ]),
};

/** The first message between servers that the fault hits, and if possible no ack. */
function messageIn({ hit, arrivals, scenario }: Run) {
  const between = hit().filter(({ from, to }) => isServer(from, scenario) && isServer(to, scenario));
  const { type, id = -1, from, to } = between.find((one) => one.type !== 'Ack') ?? between[0] ?? {};
  return { type, id, from, to, arrival: arrivals.find(({ send }) => send === id)?.id };
}

/** The arrivals of the same message, sent again later. */
function repeatsOf({ sent, received }: Run, send: EventId): readonly EventId[] {
  const { type, payload } = sent().find(({ id }) => id === send) ?? {};
  return received().flatMap((one) =>
    one.send > send && one.type === type && isSame(one.payload, payload) ? one.id : [],
  );
}
