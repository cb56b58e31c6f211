#!/usr/bin/env node
// Wrong with several nodes: each counts from 0.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  let next = 0;
  node.on('generate', (_, reply) => reply({ id: next++ }));
});
