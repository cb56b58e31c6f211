/**
 * In Node 20, `{ ...old, added }` is slow to make and slow to read. A literal that first names its prototype is the
 * same object, and takes a path through V8 that is up to eight times as fast.
 */
import type { Plugin } from 'vite';

/** How the bundler prints such a literal. No text in our sources looks like it, because they have no tabs. */
const BRACE_BEFORE_SPREAD = /\{(?=\n\t+\.\.\.)/g;

export const quickSpreads: Plugin = {
  name: 'lightcone-quick-spreads',
  // Only the ends of lines change, so source maps stay right.
  renderChunk: (code) => ({ code: code.replace(BRACE_BEFORE_SPREAD, '{ __proto__: Object.prototype,'), map: null }),
};
