/** Statements are numbered, and only a commit survives a crash. */
import { say } from '#say';
import {
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: [
    'read-uncommitted',
    'last-writer-wins',
    'release-read-locks',
    'no-validation',
    'no-deadlock-detection',
    'no-predicate-locks',
  ],
  ofFault: (fault, run) => ofCrash(fault, run) || ofMessage(fault, run),
};

function ofCrash(fault: Fault, { scenario, trace }: FaultedRun): Why {
  if (fault.kind !== 'crash' || !scenario.processes.includes(fault.process)) return undefined;
  const restart = eventsOfKind(trace, 'restart').find(
    (id) => trace.at(id) >= fault.at && trace.lanes[trace.lane(id)] === fault.process,
  );
  if (!stepsIn('decide', trace).some(({ id }) => trace.cause(id) === restart)) return undefined;
  return harmful('Only committed transactions survive a crash, so the database rolls back those that were open.');
}

function ofMessage({ kind }: Fault, { trace, hit: [send] }: FaultedRun): Why {
  if (send === undefined) return undefined;
  const reply = payloadAt('Result', trace, send);
  const client = trace.lanes[reply ? trace.to(send) : trace.from(send)];
  const copies = eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send).length - 1;
  if (kind === 'duplicate')
    return copies > 0 && !reply && 'The database knows each statement by its number, so it does not run the copy.';
  return (
    kind === 'drop' &&
    reply !== undefined &&
    harmful(say`The database repeats an answer only when ${client} times out and asks again.`)
  );
}
