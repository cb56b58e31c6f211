#!/usr/bin/env node
// Wrong with several nodes: another node's set replaces its own.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  let elements = new Set();
  node.on('add', ({ element }, reply) => {
    elements.add(element);
    reply();
  });
  node.on('read', (_, reply) => reply({ value: [...elements] }));
  node.on('state', ({ value }) => {
    elements = new Set(value);
  });
  node.every(1000, () => node.sendToOthers({ type: 'state', value: [...elements] }));
});
