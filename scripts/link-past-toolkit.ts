/** Lets the bundler link a protocol straight to what it imports from the toolkit, and leave out the toolkit's other files. */
import type { Plugin } from 'vite';

export const TOOLKIT = /\/src\/protocols\/toolkit\.ts$/;

export function linkPastToolkit(): Plugin {
  return {
    name: 'lightcone-link-past-toolkit',
    transform: { filter: { id: TOOLKIT }, handler: () => ({ moduleSideEffects: false }) },
  };
}
