import type { FoundStep, Incident, ProcessId, Tolerance } from '../../toolkit.ts';
import { durationsOnly, reasonTable } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { isPort } from '../algorithm/options.ts';

type Run = Incident<typeof messages, typeof steps>;
type RequestStep = FoundStep<{ readonly request: number }>;

const senderOf = ({ type, from, to }: Pick<Run, 'type' | 'from' | 'to'>): ProcessId => (type === 'Request' ? from : to);
const requestOf = ({ hit }: Run): number | undefined => hit()[0]?.payload.request;
const stepOf = (name: 'done' | 'retry', run: Run) =>
  run.later(name, senderOf(run)).find(({ detail }) => detail.request === requestOf(run));
const isAnyRetried = ({ later }: Run, keys: readonly string[]): boolean =>
  later('done').some((one) => one.detail.attempt > 1 && keys.includes(keyOf(one)));

export const tolerance: Tolerance = {
  despite: ['no-back-off', 'no-limit', 'overwrite'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { sender: senderOf, request: requestOf, attempt: (run) => stepOf('done', run)?.detail.attempt } },
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ on: ['crash', 'wipe'], process: (id) => !isPort(id) })
      .and(
        ({ earlier, process }) =>
          earlier('begin', process).length > earlier('done', process).length + earlier('give-up', process).length,
      )
      .tolerated('{process} forgets its open requests and does not retry them, so the server gets no extra load.'),
    { provided: ({ fault, process }) => (fault.kind !== 'crash' && fault.kind !== 'wipe') || isPort(process) },
    when({ on: ['crash', 'cut', 'isolate', 'partition'] })
      .and((run) => {
        const [lost, tries] = [
          lostTries(run),
          new Map(run.steps('retry').map((one) => [keyOf(one), one.detail.attempt])),
        ];
        return run.later('give-up').some((one) => (lost.get(keyOf(one))?.length ?? 0) >= (tries.get(keyOf(one)) ?? 1));
      })
      .harmful('Some requests use up all their tries during this outage, so their senders give up.'),
    when({ on: ['cut', 'isolate', 'partition'] })
      .and((run) => isAnyRetried(run, [...lostTries(run).keys()]))
      .tolerated('A request without a reply is retried, and gets through once the link works again.'),
    when({ on: ['crash', 'wipe'] })
      .and((run) => {
        const queued = run.earlier('enqueue').map(({ detail }) => `${detail.from} ${detail.request}`);
        return isAnyRetried(run, [...queued, ...lostTries(run).keys()]);
      })
      .tolerated('The server forgets its queue, but the senders retry each request that gets no reply.'),
    when({ on: 'duplicate', hits: 'one', types: ['Request'] }).tolerated(
      'The copy costs the server at most one place in its queue, and {from} uses at most one reply.',
    ),
    when({ on: 'duplicate', hits: 'one' }).tolerated(
      '{to} uses at most one reply to a request, and ignores any other.',
    ),
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and((run) => stepOf('done', run)?.detail.attempt === run.hit()[0]?.payload.attempt)
      .tolerated('{sender} still gets the reply to request {request} before its timeout.'),
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and((run) => stepOf('retry', run))
      .tolerated('{sender} retries request {request} after its timeout, and try {attempt} is answered in time.'),
  ]),
};

const keyOf = ({ process, detail }: RequestStep): string => `${process} ${detail.request}`;
/** By `keyOf` a request: its tries and replies that the fault destroys. */
const lostTries = ({ hit }: Run) => Map.groupBy(hit(), (one) => `${senderOf(one)} ${one.payload.request}`);
