/** The algorithm as the page lists it, its usual mistakes, and its flaw. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { membersAreNew } from './client.ts';
import { mayBegin } from './controller.ts';
import { keysAreNew, stopsServing } from './server.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'The ring is the range of hashes, here 0 to 359, joined at its ends. Hashes of a server’s name give its positions on it.',
    'On the ring, a server that joins or leaves moves only the keys that it gains or loses. With mod, most keys usually move.',
    'A controller keeps the list of members: the n servers that share the keys. The list’s epoch counts its changes.',
  ),
  section(
    'When a client reads or writes',
    'On the ring, it asks the first server at or after the key’s hash, clockwise. With mod, it asks server number (hash mod n).',
    'A server that does not serve that hash refuses, and sends the list of members that it knows.',
  ),
  section(
    'When a client gets a list of members',
    offer(membersAreNew, { leftOut: 'false', mistakes: { 'Take any list': 'true' } }),
  ),
  section(
    'When a server is to be added or removed',
    offer(mayBegin, { leftOut: 'true' }),
    'The controller begins a new epoch. It sends Move to each server that loses hashes, until that server is done.',
  ),
  section(
    'When a server gets Move',
    offer(stopsServing, { leftOut: 'false' }),
    'It sends their keys to the new owners.',
  ),
  section(
    'When a server gets keys',
    offer(keysAreNew, { leftOut: 'true', mistakes: { 'Store a second copy too': 'epoch >= lastEpoch' } }),
    'It confirms them in any case. Only then does the old owner delete them.',
  ),
];

export const flaws = defineFlaws([
  {
    id: 'serve-while-moving',
    title: 'Serve while moving',
    rule: 'A server stops serving a key before it sends the key to its new owner.',
    source: 'Redis Cluster specification, live reconfiguration',
    changes: { 'stops-serving': 'false' },
    breaks: ['one-owner', 'nothing-lost'],
  },
]);
