/** Any worker can do any task. */

import { say } from '#say';
import { timeText } from '../../../core/base/words.ts';
import { eventsOfKind, type Fault, type FaultedRun, type Tolerance, type Why } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isWorker, MASTER, MISSED_PINGS } from '../algorithm/options.ts';

export const tolerance: Tolerance = {
  despite: ['keep-lost-maps', 'write-in-place'],
  ofFault: (fault, run) => ofEarlyPing(fault, run) || ofWorker(fault, run) || ofPings(fault, run),
  recoveries: ({ scenario, trace }) =>
    stepsIn('fail', trace)
      .filter(({ detail }) => detail.maps.length === 0 || !scenario.flaws.includes('keep-lost-maps'))
      .map(({ at, process, detail: { worker } }) => ({
        at,
        process,
        without: [worker],
        text: say`${process} marks ${worker} as failed at ${timeText(at)}, and any other worker can do its tasks.`,
      })),
};

function ofEarlyPing(fault: Fault, { trace }: FaultedRun): Why {
  const isPing = fault.kind === 'trigger' && fault.timer === 'ping';
  return (
    isPing &&
    stepsIn('fail', trace, { since: fault.at }).length === 0 &&
    say`${MASTER} only checks on its workers sooner, and marks none of them as failed.`
  );
}

function ofWorker(fault: Fault, { scenario, trace }: FaultedRun): Why {
  if (!('process' in fault) || !isWorker(fault.process)) return undefined;
  const { process, at } = fault;
  if (fault.kind === 'trigger')
    return scenario.options.randomMap !== true && 'A task’s result depends only on its input, not on when it finishes.';
  if (fault.kind === 'crash' || fault.kind === 'pause') {
    const servesOutput = eventsOfKind(trace, 'send').some(
      (id) => trace.at(id) > at && trace.word(id) === 'Region' && trace.lanes[trace.from(id)] === process,
    );
    const isLeftOut =
      !servesOutput &&
      stepsIn('end', trace).some((end) => end.at > at) &&
      stepsIn('finish', trace, { process }).every((step) => step.at <= at);
    return isLeftOut && say`Any worker can do any task, so the others finish the job without ${process}.`;
  }
  if (fault.kind !== 'wipe') return undefined;
  const isRepeated = stepsIn('reset', trace).some((step) => step.at >= at && step.detail.worker === process);
  return (
    isRepeated && scenario.options.randomMap !== true && 'A map’s output can always be computed again from the input.'
  );
}

function ofPings({ kind }: Fault, { trace, hit: [first = 0], hitsOnly }: FaultedRun): Why {
  const isBrief = (kind === 'drop' || kind === 'delay') && hitsOnly('Ping', 'Pong');
  return (
    isBrief &&
    !stepsIn('fail', trace).some(({ id }) => id > first) &&
    say`${MASTER} gives a worker up only after ${MISSED_PINGS} missed pings in a row.`
  );
}
