/** Why the game needs no single message, and no single player. */
import { say } from '#say';
import { reasonTable, type Tolerance } from '../../toolkit.ts';
import { isPlayer, type messages, type steps } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['show-what-arrives', 'wait-for-each'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: ['drop', 'delay', 'cut', 'isolate', 'partition'] })
      .and(
        ({ trace, hit, later }) =>
          trace.streams && hit('Snapshot').some((one) => later('show', one.to).some(({ id }) => id > one.id)),
      )
      .harmful('A stream keeps the order, so new snapshots must wait until the missing ones arrive.'),
    { provided: ({ trace }) => !trace.streams },
    when({ on: 'wipe', process: isPlayer, does: 'show' }).tolerated(
      'Each snapshot holds the whole game, so {process} has its picture back with the next one.',
    ),
    when({ on: 'duplicate', types: ['Snapshot'], unless: 'any flaw' })
      .and(({ later, to, payload }) =>
        later('late', to).some(({ detail }) => detail.number === payload('Snapshot')?.number),
      )
      .tolerated('The copy is not newer than the picture of {to}, so {to} drops it.'),
    when({ on: ['loss', 'delay'], unless: ['wait-for-each'] })
      .and(({ fault, scenario }) => fault.kind !== 'delay' || !scenario.flaws.includes('show-what-arrives'))
      .tolerated(({ hit, later }) => {
        const last = hit('Snapshot').at(-1);
        const next = last && later('show', last.to).find(({ detail }) => detail.number >= last.payload.number);
        if (!last || !next || next.detail.number === last.payload.number) return false;
        return say`Each snapshot holds the whole game, so snapshot ${next.detail.number} makes up for all that ${last.to} has missed.`;
      }),
  ]),
};
