#!/usr/bin/env node
// Keeps the sum in seq-kv. A write before each read makes that read see the newest state.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  let reads = 0;
  node.on('add', ({ delta }, reply) =>
    node.update(
      'seq-kv',
      'sum',
      (sum = 0) => sum + delta,
      () => reply(),
    ),
  );
  node.on('read', (_, reply) =>
    node.call('seq-kv', { type: 'write', key: node.id, value: reads++ }, () =>
      node.read('seq-kv', 'sum', (value = 0) => reply({ value })),
    ),
  );
});
