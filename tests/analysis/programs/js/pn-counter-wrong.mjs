#!/usr/bin/env node
// Wrong with several nodes: merges one total for each node by maximum, which undoes decrements.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const totals = new Map();
  node.on('add', ({ delta }, reply) => {
    const key = node.id;
    totals.set(key, (totals.get(key) ?? 0) + delta);
    reply();
  });
  node.on('read', (_, reply) => reply({ value: [...totals.values()].reduce((sum, total) => sum + total, 0) }));
  node.on('state', ({ entries }) => {
    for (const [key, total] of entries) if (total > (totals.get(key) ?? 0)) totals.set(key, total);
  });
  node.every(1000, () => node.sendToOthers({ type: 'state', entries: [...totals] }));
});
