/** Moments worth a name. */
import { situationAt } from '../../toolkit.ts';
import { steps } from '../algorithm/messages.ts';

export const refusedByChecksum = situationAt(steps, 'discard', {
  id: 'checksum-refused',
  title: 'A corrupted segment is discarded',
  when: ({ reason }) => reason === 'checksum',
});

export const outOfOrder = situationAt(steps, 'accept', {
  id: 'out-of-order',
  title: 'Bytes arrive out of order',
  when: ({ held }) => held,
});

export const fastRetransmit = situationAt(steps, 'window', {
  id: 'fast-retransmit',
  title: 'Three duplicate acknowledgements',
  when: ({ reason }) => reason === 'fast-retransmit',
});

export const timedOut = situationAt(steps, 'window', {
  id: 'timed-out',
  title: 'Retransmission timeout',
  when: ({ reason }) => reason === 'timeout',
});

export const probed = situationAt(steps, 'segment', {
  id: 'probed',
  title: 'A zero window is probed',
  when: ({ probe }) => probe === true,
});

export const waiting = situationAt(steps, 'state', {
  id: 'time-wait',
  title: 'An end waits in TIME-WAIT',
  when: ({ state }) => state === 'TIME-WAIT',
});

export const cutShort = situationAt(steps, 'abort', { id: 'cut-short', title: 'A connection is aborted' });
