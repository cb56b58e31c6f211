#!/usr/bin/env node
// Totally available and read committed: the others get a transaction's writes together. One node is serializable.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const store = new Map();
  node.on('txn', ({ txn }, reply) => {
    const done = txn.map(([f, key, value]) => {
      if (f === 'r') return [f, key, store.get(key) ?? null];
      store.set(key, value);
      return [f, key, value];
    });
    const writes = txn.filter(([f]) => f === 'w');
    if (writes.length > 0) node.sendToOthers({ type: 'writes', writes });
    reply({ txn: done });
  });
  node.on('writes', ({ writes }) => {
    for (const [, key, value] of writes) store.set(key, value);
  });
});
