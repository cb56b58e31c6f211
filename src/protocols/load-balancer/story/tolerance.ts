/** A circuit breaker keeps requests from a failing server. */
import { say } from '#say';
import { type Incident, type ProcessId, reasonTable, type Scenario, type Tolerance, timeText } from '../../toolkit.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';

type Run = Incident<typeof messages, typeof steps>;

const isBehind = (id: ProcessId, scenario: Scenario): boolean => serversOf(scenario).includes(id);
const requestOf = ({ payload }: Run): number | undefined => payload('Request', 'Reply')?.request;
const resultOf = ({ later }: Run, request: number | undefined) =>
  later('finish').find(({ detail }) => detail.request === request);

export const tolerance: Tolerance = {
  despite: ['ignore-errors', 'unlimited-probes', 'never-half-open'],
  recoveries: ({ trace, scenario }) =>
    stepsIn('breaker', trace)
      // No other server can take the requests of a leader.
      .filter(({ detail }) => detail.phase === 'open' && scenario.options.policy !== 'leader')
      .map(({ at, process, detail: { server } }) => {
        const text = say`The breaker for ${server} opens at ${timeText(at)}, so ${process} avoids that server.`;
        return { at, process, without: [server], text };
      }),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    { names: { balancer: BALANCER, request: requestOf } },
    when({ on: 'slow', process: isBehind })
      .and(({ meanwhile, received, process }) => {
        const answered = new Set(
          received('Reply').flatMap(({ from, payload }) => (from === process ? payload.request : [])),
        );
        return meanwhile('finish').some(({ detail }) => detail.result === 'timeout' && answered.has(detail.request));
      })
      .harmful('{process} answers too late, and {balancer} counts each timeout as a failed request.'),
    when({ on: 'slow', process: isBehind })
      .and(({ later, process }) => {
        const own = later('finish').filter(({ detail }) => detail.server === process);
        return own.length > 0 && own.every(({ detail }) => detail.result === 'ok');
      })
      .tolerated('{process} still answers within the timeout, so its breaker counts no failure.'),
    when({ on: 'crash', process: isBehind })
      .and((run) =>
        run.hit('Request').some(({ payload }) => resultOf(run, payload.request)?.detail.result === 'timeout'),
      )
      .harmful('{balancer} notices a crash only by timeouts, and it does not retry those requests.'),
    { provided: ({ from, to }) => from !== CLIENT && to !== CLIENT },
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and((run) => resultOf(run, requestOf(run))?.detail.result === 'timeout')
      .harmful('{balancer} does not retry, so request {request} fails when it times out.'),
    when({ on: ['drop', 'delay'], hits: 'one' })
      .and((run) => resultOf(run, requestOf(run))?.detail.result === 'ok')
      .tolerated('{balancer} still gets the reply to request {request} before its timeout.'),
  ]),
};
