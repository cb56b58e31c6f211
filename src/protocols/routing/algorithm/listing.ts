/** The algorithm as the page lists it, and its usual mistakes. */
import { offer, onlyWith, section } from '../../toolkit.ts';
import { mayForward } from './router.ts';
import { acceptsPath, forgetsSilent, hidesRoute, isBetter, isReachable } from './table.ts';

export const listing = [
  section('When the interval ends', 'The router sends each neighbor its distance, or its path.'),
  ...onlyWith(
    { option: 'mode', values: ['split-horizon'] },
    section(
      'Before it sends a distance',
      offer(hidesRoute, { leftOut: 'false' }),
      'If so, it announces the distance ∞, which means no route. This is split horizon with poisoned reverse.',
      'Simple split horizon leaves the route out of the update instead. If two routers point at each other, their loop then lasts until a timeout.',
    ),
  ),
  ...onlyWith(
    { option: 'mode', values: ['path'] },
    section(
      'When a path arrives',
      offer(acceptsPath, { leftOut: 'true' }),
      'Otherwise it has no route through that neighbor.',
    ),
  ),
  section(
    'When an update arrives',
    'It adds one hop to the neighbor’s distance.',
    offer(isReachable, { leftOut: 'true' }),
    'If so, that is its route through this neighbor. It uses the best of its routes.',
    offer(isBetter, { mistakes: { 'Keep the first next hop': 'false' } }),
  ),
  section('When a neighbor stays silent', offer(forgetsSilent, { leftOut: 'false' })),
  section(
    'When a packet arrives',
    offer(mayForward, { leftOut: 'true' }),
    'If so, it sends the packet to its next hop. Otherwise, or without a route, it drops the packet.',
  ),
];
