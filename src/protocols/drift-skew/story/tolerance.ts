/** What a server's error bound depends on: its own clock, and no message. */
import { say } from '#say';
import { harmful, type Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { misses } from '../claims/claims.ts';
import { optionsIn, tellExcess } from './outcome.ts';

export const tolerance: Tolerance = {
  despite: ['ignore-drift'],
  ofFault(fault, { hit }) {
    if (fault.kind === 'crash' || fault.kind === 'pause')
      return say`The clock of ${fault.process} runs on meanwhile, and no server needs another to read its own clock.`;
    return hit.length > 0 && 'A server never sets its clock by a message, so no reading depends on one.';
  },
  ofClock(fault, { scenario, trace, world }) {
    if (fault.kind === 'drift' && scenario.flaws.includes('ignore-drift')) return undefined;
    const excess = tellExcess(fault, world);
    if (excess !== undefined) return harmful(say`${excess}.`);
    // Several faults can add up to more than the bound.
    if (stepsIn('read', trace, { process: fault.process }).some(({ at, detail }) => misses(detail, at)))
      return undefined;
    return fault.kind === 'drift'
      ? say`This drift is within the bound of ${optionsIn(world).bound} ppm, so the error that ${fault.process} allows for covers it.`
      : say`This offset is within the accuracy that ${fault.process} assumes for its clock at the start.`;
  },
};
