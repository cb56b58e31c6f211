/** Measures the gallery, and writes each protocol's `.rooms` file: `npm run rooms`, or `npm run rooms -- raft chain`. */

import { writeFileSync } from 'node:fs';
import { protocols } from '../src/protocols/catalog.ts';
import { measuredRooms, roomsFileOf } from '../tests/support/rooms.ts';

const names = process.argv.slice(2);
const unknown = names.find((name) => !protocols.some(({ id }) => id === name));
if (unknown !== undefined) throw new Error(`There is no protocol "${unknown}".`);

for (const protocol of protocols.filter(({ id }) => names.length === 0 || names.includes(id))) {
  const rooms = measuredRooms(protocol);
  if (rooms === (protocol.rooms ?? '')) continue;
  writeFileSync(roomsFileOf(protocol), rooms);
  console.log(`Wrote ${roomsFileOf(protocol)}.`);
  if (protocol.rooms === undefined)
    console.log(`Give the protocol its \`rooms\`: import rooms from './${protocol.id}.rooms?raw';`);
}
