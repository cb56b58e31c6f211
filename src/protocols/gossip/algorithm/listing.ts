/** The algorithm as the page lists it, with the usual mistakes in each rule. */
import { offer, onlyWith, section } from '../../toolkit.ts';
import { mayAnswer, partnerCount, stops } from './node.ts';

export const listing = [
  section(
    'When a round begins',
    offer(stops, { leftOut: 'false', mistakes: { 'Stop on hearing the rumor again': 'repeats > 0' } }),
    offer(partnerCount, { mistakes: { 'Call all other nodes': 'peers' } }),
    'Push: a node that knows the rumor tells them. Pull: a node that does not know it asks them. Push-pull: both.',
  ),
  ...onlyWith(
    { option: 'mode', values: ['pull', 'push-pull'] },
    section('When a node is asked for the rumor', mayAnswer),
  ),
  section('When the rumor arrives', 'The node keeps it on disk. It sends no acknowledgement.'),
];
