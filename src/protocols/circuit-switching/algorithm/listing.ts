/** The algorithm as the page lists it, its usual mistakes, and its flaw. */

import { defineFlaws, offer, section } from '../../toolkit.ts';
import { packetGap } from './ends.ts';
import { mayUseSlot, withinRate } from './switch.ts';

export const listing = [
  section(
    'During the call',
    'The phone sends one packet in each round of slots. A round has one slot for each sender.',
  ),
  section(
    'When a sender has a file',
    offer(packetGap, { mistakes: { 'Always send at full speed': 'slot' } }),
    'After the file it is idle for a random time.',
  ),
  section(
    'When a packet reaches the switch',
    withinRate,
    'The switch drops a packet if its circuit or the shared queue is full. Otherwise it stores the packet.',
  ),
  section(
    'When a slot begins',
    offer(mayUseSlot, { mistakes: { 'Reserve slots without circuits': 'reserved' } }),
    'The switch sends the oldest such packet. If there is none, the slot stays unused.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-reservation',
    title: 'Reserve nothing',
    rule: 'The switch holds each circuit to its own slots and its own room.',
    source: 'Kleppmann 2017, chapter 8',
    changes: { 'may-use-slot': 'true', 'within-rate': 'true' },
    breaks: ['reserved-share'],
  },
]);
