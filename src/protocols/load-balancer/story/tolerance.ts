/** A circuit breaker keeps requests from a failing server. */
import { say } from '#say';
import { timeText } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { BALANCER, CLIENT, serversOf } from '../algorithm/cast.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['ignore-errors', 'unlimited-probes', 'never-half-open'],
  ofFault,
  recoveries: ({ trace, scenario }) =>
    stepsIn('breaker', trace)
      // No other server can take the requests of a leader.
      .filter(({ detail }) => detail.phase === 'open' && scenario.options.policy !== 'leader')
      .map(({ at, process, detail: { server } }) => ({
        at,
        process,
        without: [server],
        text: say`The breaker for ${server} opens at ${timeText(at)}, so ${process} avoids that server.`,
      })),
};

function ofFault(fault: Fault, { scenario, trace, hit }: FaultedRun): Why {
  const results = stepsIn('finish', trace);
  if (fault.kind === 'slow' && serversOf(scenario).includes(fault.process)) {
    const own = results.filter(({ at, detail }) => at > fault.at && detail.server === fault.process);
    const timeouts = own.filter(({ at, detail }) => detail.result === 'timeout' && at <= (fault.until ?? Infinity));
    const replies = eventsOfKind(trace, 'receive').filter((id) => trace.lanes[trace.from(id)] === fault.process);
    const answered = new Set(replies.map((id) => payloadAt('Reply', trace, id)?.request));
    if (timeouts.some(({ detail }) => answered.has(detail.request)))
      return harmful(say`${fault.process} answers too late, and ${BALANCER} counts each timeout as a failed request.`);
    const isInTime = own.length > 0 && own.every(({ detail }) => detail.result === 'ok');
    return isInTime && say`${fault.process} still answers within the timeout, so its breaker counts no failure.`;
  }
  if (fault.kind === 'crash' && serversOf(scenario).includes(fault.process)) {
    const lost = new Set(hit.map((id) => payloadAt('Request', trace, id)?.request));
    if (!results.some(({ detail }) => detail.result === 'timeout' && lost.has(detail.request))) return undefined;
    return harmful(say`${BALANCER} notices a crash only by timeouts, and it does not retry those requests.`);
  }
  const [send, second] = hit;
  if (send === undefined || second !== undefined || (fault.kind !== 'drop' && fault.kind !== 'delay')) return undefined;
  const request = (payloadAt('Request', trace, send) ?? payloadAt('Reply', trace, send))?.request;
  const isInner = [trace.from(send), trace.to(send)].every((lane) => trace.lanes[lane] !== CLIENT);
  const result = results.find(({ id, detail }) => id > send && detail.request === request)?.detail.result;
  if (!isInner) return undefined;
  if (result === 'timeout')
    return harmful(say`${BALANCER} does not retry, so request ${request} fails when it times out.`);
  return result === 'ok' && say`${BALANCER} still gets the reply to request ${request} before its timeout.`;
}
