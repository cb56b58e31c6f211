/** A majority of servers is enough, and a session outlives a short silence. */
import { say } from '#say';
import { lengthText } from '../../../core/base/words.ts';
import {
  durationsOnly,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  ifHarmless,
  majorityNeed,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { clientIn } from './overview.ts';

export const tolerance: Tolerance = {
  despite: ['no-second-look', 'no-guid', 'no-zxid-check'],
  needs: ({ scenario }) => [majorityNeed(scenario.processes)],
  ofClock: durationsOnly,
  ofFault,
};

function ofFault(fault: Fault, { scenario, trace, world, hit }: FaultedRun): Why {
  if (fault.kind === 'duplicate' || fault.kind === 'crash') return undefined;
  const stopped = fault.kind === 'pause' || fault.kind === 'isolate' ? fault.process : undefined;
  const isAbout = (client: string) => (send: number) =>
    ['Ping', 'Pong'].includes(trace.word(send)) && Object.values(endsOf(trace, send)).includes(client);
  const id = scenario.clients.find((one) => (stopped ? one === stopped : hit.length > 0 && hit.every(isAbout(one))));
  const client = id === undefined ? undefined : clientIn(world, id);
  if (client?.status !== 'up' || client.session === null) return undefined;
  if (stepsIn('time-out', trace).some(({ detail }) => detail.client === id)) return undefined;
  const { sessionTimeout } = client.options;
  const start = stopped ? fault.at : trace.at(hit[0] ?? 0);
  const end = stopped ? ('until' in fault && fault.until) || Infinity : trace.at(hit.at(-1) ?? 0);
  // The client is in touch with a server before and after a silence that is shorter than the timeout.
  const heard = eventsOfKind(trace, 'receive').filter((one) => trace.lanes[trace.to(one)] === id);
  const isBack = heard.some((one) => trace.word(one) === 'Pong' && trace.at(trace.cause(one)) > end);
  if (!isBack || end - start >= sessionTimeout || !heard.some((one) => trace.at(one) <= start)) return undefined;
  return ifHarmless(
    say`A session ends only after ${lengthText(sessionTimeout)} without a heartbeat, so ${id} keeps its session.`,
  );
}
