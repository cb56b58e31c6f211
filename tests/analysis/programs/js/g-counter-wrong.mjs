#!/usr/bin/env node
// Wrong with several nodes: adds to a stale sum, and writes it back without compare-and-set.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  node.on('add', ({ delta }, reply) =>
    node.read('seq-kv', 'sum', (sum = 0) =>
      node.call('seq-kv', { type: 'write', key: 'sum', value: sum + delta }, () => reply()),
    ),
  );
  node.on('read', (_, reply) => node.read('seq-kv', 'sum', (value = 0) => reply({ value })));
});
