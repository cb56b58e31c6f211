#!/usr/bin/env node
// Sends the whole set to the others every second, and merges theirs.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const elements = new Set();
  node.on('add', ({ element }, reply) => {
    elements.add(element);
    reply();
  });
  node.on('read', (_, reply) => reply({ value: [...elements] }));
  node.on('state', ({ value }) => {
    for (const element of value) elements.add(element);
  });
  node.every(1000, () => node.sendToOthers({ type: 'state', value: [...elements] }));
});
