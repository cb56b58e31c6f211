#!/usr/bin/env node
// Passes each message to its neighbours, and repeats it until they acknowledge it.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const messages = new Set();
  let neighbours = [];
  const pass = (neighbour, message) => {
    let isAcknowledged = false;
    node.call(neighbour, { type: 'broadcast', message }, () => {
      isAcknowledged = true;
    });
    node.after(1000, () => isAcknowledged || pass(neighbour, message));
  };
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
    for (const neighbour of neighbours) if (neighbour !== sender) pass(neighbour, message);
  });
});
