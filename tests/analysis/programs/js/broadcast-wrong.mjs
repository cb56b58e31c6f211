#!/usr/bin/env node
// Wrong under partitions: passes each message to its neighbours only once.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const messages = new Set();
  let neighbours = [];

  node.on('topology', ({ topology }, reply) => {
    neighbours = topology[node.id];
    reply();
  });
  node.on('read', (_, reply) => reply({ messages: [...messages] }));
  node.on('broadcast', ({ message }, reply, sender) => {
    reply();
    if (messages.has(message)) return;
    messages.add(message);
    node.log(`learned ${message} from ${sender}`);
    for (const neighbour of neighbours) if (neighbour !== sender) node.send(neighbour, { type: 'broadcast', message });
  });
});
