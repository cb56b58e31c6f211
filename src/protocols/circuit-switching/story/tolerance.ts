import { reasonTable, type Tolerance } from '../../toolkit.ts';
import { sendersIn } from '../algorithm/cast.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { hasCircuits, switchIn } from '../algorithm/switch.ts';

export const tolerance: Tolerance = {
  despite: ['no-reservation'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'duplicate' }).tolerated('A copy takes at most one more slot, and tells the receiver nothing new.'),
    when({ on: 'loss' })
      .and(({ trace }) => !trace.streams)
      .harmful('Neither the switch nor a sender sends a lost packet again.'),
    { provided: ({ scenario, process }) => sendersIn(scenario.processes).includes(process) },
    { provided: ({ scenario, world }) => scenario.flaws.length === 0 || !hasCircuits(switchIn(world)) },
    when({ on: 'trigger' })
      .and(({ later, process, at, world }) => later('file', process)[0]?.at === at && hasCircuits(switchIn(world)))
      .tolerated('{process} may use only its own slots, so its file does not delay the call.'),
    when({ on: 'trigger' })
      .and(({ later, process, at }) => later('file', process)[0]?.at === at)
      .tolerated('The file of {process} goes into the shared queue, where the call must wait its turn behind it.'),
    when({ on: ['crash', 'pause'], hits: 'none' })
      .and(({ world }) => hasCircuits(switchIn(world)))
      .tolerated('{process} sends nothing meanwhile, but its slots stay reserved, so no other sender gains.'),
    when({ on: ['crash', 'pause'], hits: 'none' }).tolerated(
      '{process} sends nothing meanwhile and has no reserved slots, so the others can use the whole line.',
    ),
  ]),
};
