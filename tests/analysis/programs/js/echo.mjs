#!/usr/bin/env node
// Answers with the text of the request.
import { program } from './node.mjs';

export const start = program(import.meta.url, (node) => {
  node.on('echo', ({ echo }, reply) => reply({ echo }));
});
