/** The commit wait covers a clock error up to ε, and no more. */
import { say } from '#say';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  ifHarmless,
  type Tolerance,
  type Trace,
  type Why,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { ownerOf, stepsIn } from '../algorithm/messages.ts';

const CLOCKS_ALONE = 'Servers order writes by their clocks alone, so no write waits for a message between servers.';

export const tolerance: Tolerance = {
  despite: ['no-commit-wait'],
  ofFault,
  ofClock: ({ process, at }, { scenario, trace }) => {
    const stamps = [...stepsIn('prepare', trace, { process }), ...stepsIn('commit', trace, { process })].filter(
      (step) => step.at >= at,
    );
    const wrong = stamps.find((step) => step.at < step.detail.earliest || step.at > step.detail.latest);
    if (wrong === undefined && stepsIn('stop', trace, { process }).some((step) => step.at > at))
      return harmful(say`${process} finds its clock too far from the others, and stops itself.`);
    if (stamps.length === 0)
      return scenario.processes.includes(process) && say`${process} gives no write a timestamp after this fault.`;
    if (scenario.flaws.includes('no-commit-wait')) return undefined;
    return (
      wrong === undefined &&
      say`At each later write, the clock of ${process} is within ε, which the commit wait covers.`
    );
  },
};

function ofFault(fault: Fault, run: FaultedRun): Why {
  const { trace, hit } = run;
  const { processes, options, flaws } = run.scenario;
  const types = hit.map((id) => trace.word(id));
  if (fault.kind === 'trigger' && fault.timer === 'safeInterval') return CLOCKS_ALONE;
  if (fault.kind === 'trigger' && fault.timer === 'commitWait')
    return (
      !flaws.includes('no-commit-wait') &&
      say`${fault.process} checks its clock when the timer fires, and replies only when the timestamp is surely past.`
    );
  if (options.offsetCheck) return fault.kind === 'duplicate' ? undefined : ofClockCheck(trace, hit);
  if ('process' in fault && processes.includes(fault.process)) {
    const writes = (name: 'prepare' | 'commit') =>
      stepsIn(name, trace, { process: fault.process }).filter(({ at }) => at <= fault.at).length;
    const hasDisk = wipedAt(run, fault.process) < 0;
    if (fault.kind === 'crash' && hasDisk && writes('commit') > 0 && writes('commit') === writes('prepare')) {
      return ifHarmless(say`${fault.process} has no write in its commit wait, and keeps its committed writes on disk.`);
    }
    const isUnused = trace.operations.every(({ key }) => ownerOf(key, processes) !== fault.process);
    return isUnused && say`${fault.process} stores none of the keys that are used, and no other server waits for it.`;
  }
  const isAmongServers = types.length > 0 && types.every((type) => type === 'Safe');
  return isAmongServers && CLOCKS_ALONE;
}

function ofClockCheck(trace: Trace, hit: readonly EventId[]): Why {
  const last = hit.at(-1);
  if (last === undefined || hit.some((id) => !['ClockProbe', 'ClockReply'].includes(trace.word(id)))) return undefined;
  const isRepeated = eventsOfKind(trace, 'receive').some(
    (id) =>
      trace.cause(id) > last &&
      trace.word(id) === trace.word(last) &&
      trace.from(id) === trace.from(last) &&
      trace.to(id) === trace.to(last),
  );
  return (
    isRepeated &&
    ifHarmless('No write waits for a clock check, and the servers compare their clocks again in the next one.')
  );
}
