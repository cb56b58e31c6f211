#!/usr/bin/env node
// Wrong with several nodes: each has a store of its own.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const store = new Map();
  const missing = { type: 'error', code: 20 };
  node.on('read', ({ key }, reply) => reply(store.has(key) ? { value: store.get(key) } : missing));
  node.on('write', ({ key, value }, reply) => {
    store.set(key, value);
    reply();
  });
  node.on('cas', ({ key, from, to }, reply) => {
    if (!store.has(key)) return reply(missing);
    if (store.get(key) !== from) return reply({ type: 'error', code: 22 });
    store.set(key, to);
    reply();
  });
});
