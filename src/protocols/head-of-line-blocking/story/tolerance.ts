import { reasonTable, type Tolerance } from '../../toolkit.ts';
import type { messages, steps } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['deliver-out-of-order', 'no-de-duplication', 'no-retransmission'],
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ timer: 'retransmit', unless: ['no-de-duplication'] })
      .and(({ later, process, at }) => later('declare-lost', process)[0]?.at === at)
      .tolerated(
        'The timer only makes {process} send one packet again, and a browser drops a packet that it already has.',
      ),
    when({ on: ['drop', 'delay'], hits: 'one', types: ['Ack'], flaw: 'no-retransmission' }).tolerated(
      '{from} already has the packet, and this server never sends one again, so the ack changes nothing.',
    ),
    // An ack also reveals earlier losses, so the page may wait longer without it.
    when({ on: ['drop', 'delay'], hits: 'one', types: ['Ack'], unless: ['no-de-duplication'] }).ifHarmless(
      '{from} already has the packet, so without the ack the server at worst sends a needless copy.',
    ),
    when({ on: ['drop', 'delay'], hits: 'one', types: ['GetAck'] }).tolerated(
      '{from} already has the request, so its response does not depend on this ack.',
    ),
  ]),
};
