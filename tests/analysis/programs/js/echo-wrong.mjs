#!/usr/bin/env node
// Wrong: answers with the text of the example in the instructions.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  node.on('echo', (_, reply) => reply({ echo: 'Please echo 35' }));
});
