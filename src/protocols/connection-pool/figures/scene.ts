/** The client's sockets, sorted by their state. */

import { cardsOf, count, type Scene, stateOf, type World } from '../../toolkit.ts';
import { client, portsIn } from '../algorithm/client.ts';
import { CLIENT, SERVER, type SocketState } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';

export function scene(world: World): Scene {
  return {
    layout: { columns: [[CLIENT], [SERVER]] },
    cards: cardsOf(world, ({ snapshot }) => {
      const state = stateOf(client, snapshot);
      if (state === undefined)
        return { role: '', rows: [{ label: 'segments', value: stateOf(server, snapshot)?.segments ?? 0 }] };
      const row = (label: string, color: string, ...states: readonly SocketState[]) => ({
        label,
        cells: portsIn(state, ...states).map((text) => ({ text, color })),
      });
      return {
        role: count(state.sockets.length, 'socket'),
        rows: [
          row('free', 'grey', 'free'),
          row('in use', 'green', 'opening', 'busy', 'closing'),
          row('idle', 'blue', 'idle'),
          row('TIME-WAIT', 'yellow', 'time-wait'),
        ],
      };
    }),
  };
}
