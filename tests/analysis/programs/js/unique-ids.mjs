#!/usr/bin/env node
// An ID is the node's name and a counter.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  let next = 0;
  node.on('generate', (_, reply) => reply({ id: `${node.id}-${next++}` }));
});
