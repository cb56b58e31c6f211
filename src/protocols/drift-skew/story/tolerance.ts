/** What a server's error bound depends on: its own clock, and no message. */
import { say } from '#say';
import { reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { misses } from '../claims/claims.ts';
import { optionsIn, tellExcess } from './outcome.ts';

export const tolerance: Tolerance = {
  despite: ['ignore-drift'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: ['crash', 'pause'] }).tolerated(
      'The clock of {process} runs on meanwhile, and no server needs another to read its own clock.',
    ),
    when({ hits: 'some' }).tolerated('A server never sets its clock by a message, so no reading depends on one.'),
    when({ on: 'clock' }).harmful(({ fault, scenario, world }) => {
      const isCovered = fault.kind === 'skew' || (fault.kind === 'drift' && scenario.flaws.length === 0);
      const excess = isCovered && tellExcess(fault, world);
      return excess && say`${excess}.`;
    }),
    // Several faults can add up to more than the bound.
    { provided: ({ steps, process }) => !steps('read', process).some(({ at, detail }) => misses(detail, at)) },
    { names: { bound: ({ world }) => optionsIn(world).bound } },
    when({ on: 'drift', unless: 'any flaw' }).tolerated(
      'This drift is within the bound of {bound} ppm, so the error that {process} allows for covers it.',
    ),
    when({ on: 'skew' }).tolerated(
      'This offset is within the accuracy that {process} assumes for its clock at the start.',
    ),
  ]),
};
