/** Moments of NTP worth a name that break no promise. */
import { situationAt } from '../../sim/define.ts';
import { steps } from './messages.ts';

export const situations = [
  situationAt(
    steps,
    'adjust',
    { id: 'steps-back', title: 'A clock steps back' },
    ({ by, mode }) => mode === 'step' && by < 0,
  ),
  situationAt(steps, 'adjust', { id: 'out-voted', title: 'A server is outvoted' }, ({ left }) => left.length > 0),
  situationAt(steps, 'undecided', { id: 'undecided', title: 'No majority of servers agrees on the time' }, () => true),
];
