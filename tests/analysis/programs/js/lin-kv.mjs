#!/usr/bin/env node
// Passes every request to the lin-kv service.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  for (const type of ['read', 'write', 'cas']) node.on(type, (body, reply) => node.call('lin-kv', body, reply));
});
