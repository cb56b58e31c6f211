/** What becomes of the request whose segment a fault hits. */
import { say } from '#say';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  statesIn,
  type Tolerance,
  type Trace,
  type Why,
  type World,
} from '../../../core/sim/define.ts';
import { client } from '../algorithm/client.ts';
import { CLIENT, messageAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = { despite: ['reuse-after-timeout'], ofFault };

function ofFault(fault: Fault, { scenario, trace, world, hit }: FaultedRun): Why {
  const [send, second] = hit;
  const message = send !== undefined && second === undefined && 'message' in fault && messageAt(trace, send);
  if (!message) return undefined;
  const { port, request } = message.payload;
  if (fault.kind === 'duplicate')
    return say`${CLIENT} takes at most one answer to each segment, and discards any other.`;
  if (message.type === 'Fin' || message.type === 'FinAck')
    return (
      isMissed(trace, request, world) &&
      harmful(say`${CLIENT} waits for the FIN-ACK until its timeout, so socket ${port} stays in use longer.`)
    );
  if (stepsIn('answer', trace).some(({ detail }) => detail.request === request && detail.response === request))
    return say`${CLIENT} still gets response ${request} before its timeout.`;
  if (!stepsIn('time-out', trace).some(({ detail }) => detail.request === request) || trace.streams) return undefined;
  if (fault.kind === 'drop') return harmful(say`In this model nothing is sent again, so request ${request} times out.`);
  if (scenario.flaws.includes('reuse-after-timeout')) return undefined;
  return harmful(
    say`${CLIENT} gives up request ${request} and its connection at the timeout, so the late answer is of no use.`,
  );
}

/** The close of this request's socket times out, and another request finds no socket just before that one is free. */
function isMissed(trace: Trace, request: number, world: World): boolean {
  const { timeout = 0, msl = 0 } = statesIn(client, world)[0]?.options ?? {};
  const closed = stepsIn('time-wait', trace).find(({ detail }) => detail.request === request)?.at;
  if (closed === undefined) return false;
  const freed = closed + 2 * msl;
  return (
    eventsOfKind(trace, 'timer').some((id) => trace.at(id) === closed && trace.word(id) === 'timeout') &&
    stepsIn('no-socket', trace).some(({ at }) => freed - timeout < at && at <= freed)
  );
}
