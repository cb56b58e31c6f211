/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { finishes, isInTransit, markerDelay } from './account.ts';
import { SOURCE } from './options.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Accounts pay each other over one-way channels. A snapshot records all the money while the payments go on.',
    'Channels must be reliable and FIFO: each message arrives once, in the order of sending.',
    'So a special message, the marker, separates a channel’s payments before the sender’s snapshot from those after it.',
    'No account may crash, and markers must be able to reach every account.',
  ),
  section(
    'When an account starts a snapshot, or gets its first marker',
    'It records its balance, and begins to record its incoming channels.',
    markerDelay,
  ),
  section(
    'When a payment arrives while the account records',
    offer(isInTransit, {
      leftOut: 'false',
      mistakes: { 'Stop at the first marker': 'markers = 0', 'Record all channels until the last marker': 'true' },
    }),
    'The money is credited either way.',
  ),
  section(
    'When a marker arrives',
    'The account stops recording that channel. So the channel of its first marker is recorded as empty.',
    offer(finishes, { mistakes: { 'One marker is enough': 'markers >= 1' } }),
    'When all accounts are done, the snapshot is the sum of all recorded balances and payments.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'channels-not-recorded',
    title: 'Channels are not recorded',
    rule: 'After it has recorded its balance, an account records each payment on a channel until that channel’s marker arrives.',
    source: `${SOURCE}, §3.2`,
    changes: { 'in-transit': 'false' },
    breaks: ['all-the-money'],
  },
  {
    id: 'late-markers',
    title: 'Markers leave late',
    rule: 'After it has recorded its balance, an account sends its markers before any further payment.',
    source: `${SOURCE}, §3.2`,
    changes: { 'marker-delay': '30ms' },
    breaks: ['consistent-cut', 'all-the-money'],
  },
]);
