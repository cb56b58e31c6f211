#!/usr/bin/env node
// Wrong for read committed with several nodes: a queue sends the writes one by one, so others read intermediate values.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const queue = [];
  const store = new Map();
  node.on('txn', ({ txn }, reply) => {
    const done = txn.map(([f, key, value]) => {
      if (f === 'r') return [f, key, store.get(key) ?? null];
      store.set(key, value);
      queue.push({ type: 'write', key, value });
      return [f, key, value];
    });
    reply({ txn: done });
  });
  node.on('write', ({ key, value }) => store.set(key, value));
  node.every(20, () => queue.length > 0 && node.sendToOthers(queue.shift()));
});
