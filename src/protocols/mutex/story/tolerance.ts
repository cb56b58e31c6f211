/** None of the algorithms has a timeout: they bear any delay, and no loss. */
import { say } from '#say';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  ifHarmless,
  silences,
  statesIn,
  type Tolerance,
  type Trace,
  type Why,
} from '../../../core/sim/define.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';

export const tolerance: Tolerance = {
  despite: ['no-tie-break', 'no-fifo', 'forget-queue', 'second-token'],
  ofFault,
};

function ofFault(fault: Fault, { scenario, trace, world, hit }: FaultedRun): Why {
  const [state] = statesIn(node, world);
  // These reasons explain a wait, but not why two nodes are inside.
  if (state === undefined || hasOverlap(trace)) return undefined;
  const { algorithm } = state.options;
  if (fault.kind === 'delay')
    return scenario.flaws.length === 0 && 'The algorithm has no timeouts, so a late message can only make a node wait.';
  if (
    fault.kind === 'duplicate' &&
    algorithm !== 'token-ring' &&
    hit.some((id) => ['Reply', 'Grant'].includes(trace.word(id)))
  )
    return 'A permission names the request that it answers, so its copy cannot let a node in again.';
  if (!silences(fault)) return undefined;
  const { process, at, until = Infinity } = fault;
  const isEarlier = (step: { readonly at: number }) => step.at < at;
  const entries = stepsIn('enter', trace, { process }).filter(isEarlier).length;
  const isInside = entries > stepsIn('exit', trace, { process }).filter(isEarlier).length;
  if (isInside && fault.kind === 'pause')
    return harmful(say`${process} is in the critical section, and no other node can enter until ${process} leaves it.`);
  if (algorithm === 'token-ring') return harmful(say`The token must pass every node of the ring, ${process} too.`);
  if (algorithm !== 'central')
    return isAwaited(process, at, until, trace)
      ? harmful(say`A node enters only with a reply from every other node, ${process} too.`)
      : undefined;
  if (process === coordinatorOf(state))
    return harmful(say`${process} is the coordinator, and every entry needs its grant.`);
  const othersEnter = stepsIn('enter', trace).some((one) => one.at >= at && one.at < until && one.process !== process);
  return othersEnter && ifHarmless(say`A node needs only the coordinator’s grant, and no permission from ${process}.`);
}

/** Another node asks `process` before `until`, and has not entered by `since`. */
function isAwaited(process: string, since: number, until: number, trace: Trace): boolean {
  const entries = stepsIn('enter', trace).filter(({ at }) => at < since);
  return eventsOfKind(trace, 'send').some(
    (id) =>
      trace.word(id) === 'Request' &&
      trace.lanes[trace.to(id)] === process &&
      trace.at(id) < until &&
      !entries.some((entry) => entry.id > id && entry.process === trace.lanes[trace.from(id)]),
  );
}

/** A node enters before the previous one has left. */
function hasOverlap(trace: Trace): boolean {
  const exits = stepsIn('exit', trace);
  return stepsIn('enter', trace).some(({ id, process }, index, entries) => {
    const previous = entries[index - 1];
    return previous && previous.process !== process && !exits.some((exit) => previous.id < exit.id && exit.id < id);
  });
}
