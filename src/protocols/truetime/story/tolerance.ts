/** The commit wait covers a clock error up to ε, and no more. */
import { roundedLength, timeText } from '../../../core/base/words.ts';
import {
  type EventId,
  type Fault,
  harmful,
  type RunSoFar,
  type Tolerance,
  tolerated,
} from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { ownerOf, stepsIn } from '../algorithm/messages.ts';

type Run = RunSoFar & { readonly hit: readonly EventId[] };

const CLOCKS_ALONE = 'Servers order writes by their clocks alone, so no write waits for a message between servers.';

export const tolerance: Tolerance = {
  ofFault,
  ofClock: ({ process, at }, { trace }) => {
    const stamps = [...stepsIn('prepare', trace, { process }), ...stepsIn('commit', trace, { process })].filter(
      (step) => step.at >= at,
    );
    const wrong = stamps.find((step) => step.at < step.detail.earliest || step.at > step.detail.latest);
    if (wrong === undefined && stepsIn('stop', trace, { process }).some((step) => step.at > at))
      return harmful(`${process} finds its clock too far from the others, and stops itself.`);
    if (wrong === undefined)
      return tolerated(
        stamps.length > 0 && `At each later write, the clock of ${process} is within ε, which the commit wait covers.`,
      );
    const { earliest, latest } = wrong.detail;
    const error = roundedLength(Math.abs((earliest + latest) / 2 - wrong.at));
    const text = `At ${timeText(wrong.at)}, the clock of ${process} is ${error} off, and the commit wait covers only ε = ${roundedLength((latest - earliest) / 2)}.`;
    return harmful(text);
  },
};

function ofFault(fault: Fault, { scenario: { processes, options }, trace, hit }: Run): Why | undefined {
  const types = hit.map((id) => trace.word(id));
  if (fault.kind === 'duplicate' && types.includes('Request'))
    return tolerated('A server knows each request by its number, so the copy gets no second timestamp.');
  if (fault.kind === 'trigger' && fault.timer === 'safeInterval') return tolerated(CLOCKS_ALONE);
  if (options.offsetCheck) return undefined;
  if ('process' in fault && processes.includes(fault.process)) {
    const writes = (name: 'prepare' | 'commit') =>
      stepsIn(name, trace, { process: fault.process }).filter(({ at }) => at <= fault.at).length;
    if (fault.kind === 'crash' && writes('commit') > 0 && writes('commit') === writes('prepare')) {
      const text = `${fault.process} has no write in its commit wait, and keeps its committed writes on disk.`;
      return { text, isTolerated: true, isOnlyIfHarmless: true };
    }
    const isUnused = trace.operations.every(({ key }) => ownerOf(key, processes) !== fault.process);
    return tolerated(
      isUnused && `${fault.process} stores none of the keys that are used, and no other server waits for it.`,
    );
  }
  const isAmongServers = types.length > 0 && types.every((type) => type === 'Safe');
  return tolerated(isAmongServers && CLOCKS_ALONE);
}
