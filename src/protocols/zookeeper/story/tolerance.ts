/** A majority of servers is enough, and a session outlives a short silence. */
import { lengthText } from '../../../core/base/words.ts';
import { durationsOnly, type Fault, majorityNeed, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { clientIn } from './overview.ts';

type FaultedRun = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = {
  needs: ({ scenario }) => [majorityNeed(scenario.processes)],
  ofClock: durationsOnly,
  ofFault,
};

function ofFault(fault: Fault, { scenario, trace, world, hit }: FaultedRun): Why | undefined {
  if (fault.kind === 'duplicate' || fault.kind === 'crash') return undefined;
  const stopped = fault.kind === 'pause' || fault.kind === 'isolate' ? fault.process : undefined;
  const isAbout = (client: string) => (send: number) =>
    ['Ping', 'Pong'].includes(trace.word(send)) && Object.values(endsOf(trace, send)).includes(client);
  const id = scenario.clients.find((one) => (stopped ? one === stopped : hit.length > 0 && hit.every(isAbout(one))));
  const client = id === undefined ? undefined : clientIn(world, id);
  if (client?.status !== 'up' || client.session === null) return undefined;
  if (stepsIn('time-out', trace).some(({ detail }) => detail.client === id)) return undefined;
  const timeout = lengthText(client.options.sessionTimeout);
  return tolerated(`A session ends only after ${timeout} without a heartbeat, so ${id} keeps its session.`);
}
