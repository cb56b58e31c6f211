/** Independent tasks can move to another node. Nodes in step all wait for the slowest. */
import { say } from '#say';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { coordinatorIn, isInStep } from '../algorithm/coordinator.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { COORDINATOR } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['skip-lost-steps'],
  ofFault: (fault, run) => ofMessage(fault, run) || ofProcess(fault, run),
  recoveries: ({ trace }) =>
    stepsIn('exclude', trace).map(({ at, process, detail: { node } }) => ({
      at,
      process,
      without: [node],
      text: say`${process} takes the task back from ${node}, and any other node can do it.`,
    })),
};

function ofMessage({ kind }: Fault, { trace, world, hit: [send, second] }: FaultedRun): Why {
  if (send === undefined || second !== undefined) return undefined;
  const arrivals = eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send).length;
  if (kind === 'duplicate')
    return arrivals > 1 && 'Orders and their answers are numbered, so no task runs or counts twice.';
  if (kind !== 'drop' && kind !== 'delay') return undefined;
  const order = payloadAt('Order', trace, send);
  const { number } = order ?? payloadAt('Done', trace, send) ?? {};
  const node = trace.lanes[order ? trace.to(send) : trace.from(send)];
  const timesOut = (name: 'rollback' | 'wait' | 'exclude') =>
    stepsIn(name, trace).some(({ detail }) => detail.node === node && detail.number === number);
  if (timesOut('wait')) return say`${COORDINATOR} repeats the order to load until ${node} answers.`;
  if (timesOut('exclude')) return say`${COORDINATOR} takes the task back from ${node}, and any node can do it.`;
  if (timesOut('rollback'))
    return harmful(say`${COORDINATOR} cannot tell a missing message from a failed node, so it restarts the whole job.`);
  if (kind === 'drop') return order?.activity === 'ping' && say`${COORDINATOR} pings ${node} again until it answers.`;
  const isGivenUp = stepsIn('rollback', trace).some(({ detail }) => detail.number === number);
  if (arrivals === 0 || isGivenUp) return undefined;
  if (!isInStep(coordinatorIn(world))) return say`The tasks are independent, so no other node waits for ${node}.`;
  return say`All nodes wait for the slowest, but ${COORDINATOR} does not time out on ${node}.`;
}

function ofProcess(fault: Fault, run: FaultedRun): Why {
  const { scenario, trace, world } = run;
  if (!('process' in fault) || stepsIn('end', trace).some(({ at }) => at < fault.at)) return undefined;
  const { process, kind } = fault;
  const inStep = isInStep(coordinatorIn(world));
  const goesBack = !inStep || !scenario.flaws.includes('skip-lost-steps');
  if (process === COORDINATOR) {
    const isDone = kind === 'crash' && trace.steps('end').length > 0 && wipedAt(run, process) < 0;
    if (isDone && inStep && stepsIn('checkpoint', trace).every(({ at }) => at > fault.at))
      return (
        goesBack && say`${COORDINATOR} has no checkpoint yet, so after its restart the job starts from the beginning.`
      );
    const kept = inStep ? 'the last checkpoint' : 'the finished results';
    return isDone && goesBack && say`${COORDINATOR} keeps ${kept} on disk, so it goes on from there after its restart.`;
  }
  if ((kind !== 'crash' && kind !== 'wipe') || !inStep) return undefined;
  const stops = stepsIn('rollback', trace).some(({ at, detail }) => at >= fault.at && detail.node === process);
  return stops && goesBack
    ? harmful(
        say`Each step needs the state in the memory of ${process}, so all nodes go back and repeat the unsaved steps.`,
      )
    : undefined;
}
