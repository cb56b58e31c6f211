import { cutsOneLink, reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'drop', types: ['Packet'] })
      .and(({ trace }) => !trace.streams)
      .harmful('Routers only forward packets: none sends a lost one again.'),
    when({ on: ['crash', 'wipe'], restarts: true })
      .and(({ later, process }) => later('route', process).some(({ detail }) => detail.next !== null))
      .tolerated('{process} forgets its table, and learns a route again from its neighbors’ updates.'),
    when({ on: 'cut', hits: 'some', followedBy: 'forget', notFollowedBy: ['route'] })
      .and(({ fault }) => cutsOneLink(fault))
      .and(
        ({ hit, steps, from, to }) =>
          hit('Packet').length === 0 &&
          steps('route', from).at(-1)?.detail.next !== to &&
          steps('route', to).at(-1)?.detail.next !== from,
      )
      .tolerated('No route needs this link, so no table changes.'),
  ]),
};
