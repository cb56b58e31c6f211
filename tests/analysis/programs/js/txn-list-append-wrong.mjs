#!/usr/bin/env node
// Wrong with several nodes: each has lists of its own.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const lists = new Map();
  node.on('txn', ({ txn }, reply) => {
    const done = txn.map(([f, key, value]) => {
      if (f === 'r') return [f, key, lists.get(key) ?? null];
      lists.set(key, [...(lists.get(key) ?? []), value]);
      return [f, key, value];
    });
    reply({ txn: done });
  });
});
