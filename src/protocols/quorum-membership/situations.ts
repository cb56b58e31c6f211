/** Moments of a group worth a name. */
import { type Situation, situationAt } from '../../sim/define.ts';
import { steps } from './messages.ts';

export const declaredAlive = situationAt(
  steps,
  'declare',
  { id: 'declared-alive', title: 'A process that is up is declared dead' },
  ({ dead, epoch }, _, world) => epoch > 0 && world.statusOf(dead) !== 'crashed',
);

export const obeys: Situation<null> = {
  id: 'obeys',
  title: 'A process learns that it was declared dead, and obeys',
  on: ['role'],
  start: null,
  observe: (memory, _, event) => [
    memory,
    event.kind === 'step' && event.detail.role === 'rejoining' ? [event.id] : undefined,
  ],
};
