/** The room that is kept with a protocol is the room that its gallery runs need. */

import { expect, it } from 'vitest';
import { measuredRooms } from '../support/rooms.ts';
import { isPublished, labProtocols } from '../support/tested-protocols.ts';

const bound = labProtocols.filter((protocol) => isPublished(protocol) || protocol.rooms !== undefined);

it.for(bound)('$id keeps the room of its gallery runs', (protocol) => {
  const kept = (protocol.rooms ?? '').split(/\r?\n/);
  expect(kept, `npm run rooms -- ${protocol.id}`).toEqual(measuredRooms(protocol).split('\n'));
});
