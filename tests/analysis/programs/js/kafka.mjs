#!/usr/bin/env node
// The first node keeps all logs, and the others pass their requests to it.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  const logs = {};
  const committed = {};

  node.onFirst('send', ({ key, msg }, reply) => {
    logs[key] ??= [];
    const offset = logs[key].length;
    logs[key].push([offset, msg]);
    reply({ offset });
  });
  node.onFirst('poll', ({ offsets }, reply) => {
    const found = Object.entries(offsets).map(([key, from]) => [key, logs[key]?.slice(from, from + 5) ?? []]);
    reply({ msgs: Object.fromEntries(found) });
  });
  node.onFirst('commit_offsets', ({ offsets }, reply) => {
    for (const [key, offset] of Object.entries(offsets)) committed[key] = Math.max(offset, committed[key] ?? 0);
    reply();
  });
  node.onFirst('list_committed_offsets', ({ keys }, reply) =>
    reply({ offsets: Object.fromEntries(keys.map((key) => [key, committed[key]])) }),
  );
});
