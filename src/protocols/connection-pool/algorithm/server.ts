/** The server answers each segment at once. It closes second, so it has no TIME-WAIT. */

import { type Reaction, reducer } from '../../toolkit.ts';
import { type PoolEvent, send } from './messages.ts';

type Server = { readonly segments: number };

function answerWith(type: PoolEvent['type']) {
  return ({ segments }: Server, { from, payload }: PoolEvent): Reaction<Server> => [
    { segments: segments + 1 },
    [send(from, type, payload)],
  ];
}

export const server = reducer<Server, PoolEvent>({
  id: 'server',
  create: () => ({ segments: 0 }),
  on: { Syn: answerWith('SynAck'), Request: answerWith('Response'), Fin: answerWith('FinAck') },
});
