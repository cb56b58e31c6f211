/** The senders, the packets in the switch in their senders' colours, and the receiver. */

import { cardsOf, type ProcessId, type Scene, seriesColor, stateOf, type World } from '../../toolkit.ts';
import { RECEIVER, SWITCH } from '../algorithm/cast.ts';
import { receiver, source } from '../algorithm/ends.ts';
import { switchIn } from '../algorithm/switch.ts';

export function scene(world: World): Scene {
  const {
    senders,
    queue,
    options: { switching },
  } = switchIn(world);
  const colorOf = (id: ProcessId) => seriesColor(senders.indexOf(id));
  return {
    layout: { columns: [senders, [SWITCH], [RECEIVER]] },
    cards: cardsOf(world, ({ id, snapshot }) => {
      if (id === RECEIVER)
        return { role: '', rows: [{ label: 'received', value: stateOf(receiver, snapshot)?.received ?? 0 }] };
      if (id !== SWITCH)
        return {
          role: '',
          rows: [
            {
              label: 'sent',
              cells: [{ text: stateOf(source, snapshot)?.sent ?? 0, color: colorOf(id) }],
              stable: true,
            },
          ],
        };
      const cells = queue.map(({ sender, number }) => ({ text: number, color: colorOf(sender) }));
      return {
        role: `${switching}s`,
        rows: [
          { label: 'queue', value: queue.length },
          { label: 'packets', cells },
        ],
      };
    }),
  };
}
