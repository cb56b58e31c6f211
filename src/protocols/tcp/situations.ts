/** Moments worth a name. */
import type { Situation } from '../../sim/define.ts';
import { stepOf, type TcpStep } from './messages.ts';

function whenStep(id: string, title: string, on: TcpStep['name'], holds: (step: TcpStep) => boolean): Situation<null> {
  return {
    id,
    title,
    on: [on],
    start: null,
    observe(memory, _world, event) {
      const step = stepOf(event);
      return [memory, step !== undefined && holds(step) ? [event.id] : undefined];
    },
  };
}

export const refusedByChecksum = whenStep(
  'checksum-refused',
  'A corrupted segment is discarded',
  'discard',
  ({ name, detail }) => name === 'discard' && detail.reason === 'checksum',
);

export const outOfOrder = whenStep(
  'out-of-order',
  'Bytes arrive out of order',
  'accept',
  ({ name, detail }) => name === 'accept' && detail.held,
);

export const fastRetransmit = whenStep(
  'fast-retransmit',
  'Three duplicate acknowledgements',
  'window',
  ({ name, detail }) => name === 'window' && detail.reason === 'fast-retransmit',
);

export const timedOut = whenStep(
  'timed-out',
  'Retransmission timeout',
  'window',
  ({ name, detail }) => name === 'window' && detail.reason === 'timeout',
);

export const probed = whenStep(
  'probed',
  'A zero window is probed',
  'segment',
  ({ name, detail }) => name === 'segment' && detail.probe === true,
);

export const waiting = whenStep(
  'time-wait',
  'An end waits in TIME-WAIT',
  'state',
  ({ name, detail }) => name === 'state' && detail.state === 'TIME-WAIT',
);

export const cutShort = whenStep('cut-short', 'A connection is aborted', 'abort', () => true);
