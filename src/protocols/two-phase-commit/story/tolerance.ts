/** A transaction needs everybody. Only its decision can be learned from a peer. */
import { type Fault, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { triggerOf } from '../../common/past-events.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { type Run, whyFault } from './why-fault.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario: { processes } }) => [
    {
      among: processes,
      count: processes.length,
      by: processes.filter(isCoordinator),
      noun: 'processes',
      rule: 'a transaction needs the coordinator and every database',
    },
  ],
  ofFault: (fault, run) => ofFollowUp(fault, run) ?? whyFault(fault, run),
  recoveries: ({ scenario, trace }) =>
    stepsIn('decide', trace).flatMap(({ id, at, process }) => {
      const answer = triggerOf(trace, id);
      if (answer?.kind !== 'receive' || answer.type !== 'Decision' || isCoordinator(answer.from)) return [];
      const text = `${process} asks the other databases, and learns the decision from ${answer.from}.`;
      return { at, process, without: scenario.processes.filter(isCoordinator), text };
    }),
};

/** Confirmations and inquiries follow the decision, and cannot change it. */
function ofFollowUp(fault: Fault, { trace, hit }: Run): Why | undefined {
  if (fault.kind === 'trigger' && fault.timer === 'inquiry')
    return tolerated('At this timeout a database only asks for the decision, and never decides alone.');
  if ((fault.kind !== 'drop' && fault.kind !== 'delay') || hit.length === 0) return undefined;
  const areAll = (type: string) => hit.every((id) => trace.word(id) === type);
  if (areAll('Ack')) return tolerated('The commit is already final, and “done” only lets the coordinator forget it.');
  return tolerated(areAll('AskOutcome') && 'A database in doubt keeps asking until it learns the decision.');
}
