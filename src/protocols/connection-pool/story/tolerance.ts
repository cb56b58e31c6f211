import { type Incident, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import { CLIENT, type messages, type steps } from '../algorithm/messages.ts';

type Run = Incident<typeof messages, typeof steps>;

const requestOf = ({ hit }: Run): number | undefined => hit()[0]?.payload.request;

export const tolerance: Tolerance = {
  despite: ['reuse-after-timeout'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { client: CLIENT, request: requestOf, port: ({ hit }) => hit()[0]?.payload.port } },
    when({ on: 'duplicate', hits: 'one' }).tolerated(
      '{client} takes at most one answer to each segment, and discards any other.',
    ),
    when({ on: ['drop', 'delay'], hits: 'one', types: ['Fin', 'FinAck'] })
      .and(isMissed)
      .harmful('{client} waits for the FIN-ACK until its timeout, so socket {port} stays in use longer.'),
    { provided: ({ hit }) => hit().length === 1 && hit('Fin', 'FinAck').length === 0 },
    when({ on: ['drop', 'delay'] })
      .and((run) =>
        run
          .later('answer')
          .some(({ detail }) => detail.request === requestOf(run) && detail.response === detail.request),
      )
      .tolerated('{client} still gets response {request} before its timeout.'),
    {
      provided: (run) =>
        !run.trace.streams && run.later('time-out').some(({ detail }) => detail.request === requestOf(run)),
    },
    when({ on: 'drop' }).harmful('In this model nothing is sent again, so request {request} times out.'),
    when({ on: 'delay', unless: 'any flaw' }).harmful(
      '{client} gives up request {request} and its connection at the timeout, so the late answer is of no use.',
    ),
  ]),
};

/** The close of this request's socket times out, and another request finds no socket just before that one is free. */
function isMissed(run: Run): boolean {
  const { trace, world, steps } = run;
  const { timeout = 0, msl = 0 } = statesIn(client, world)[0]?.options ?? {};
  const closed = steps('time-wait').find(({ detail }) => detail.request === requestOf(run));
  if (closed === undefined || trace.word(trace.cause(closed.id)) !== 'timeout') return false;
  const freed = closed.at + 2 * msl;
  return steps('no-socket').some(({ at }) => freed - timeout < at && at <= freed);
}
