/** WebKit remembers a `modulepreload` that failed even across a reload (its bug 270357): there only styles are asked for ahead. */
import type { Plugin } from 'vite';

const ALL = 'deps.map(';
const SAFE = "deps.filter((file) => file.endsWith('.css') || !navigator.vendor.startsWith('Apple')).map(";

export function preloading(): Plugin {
  return {
    name: 'lightcone-preloading',
    apply: 'build',
    transform: {
      filter: { id: /vite\/preload-helper/ },
      handler(code) {
        if (!code.includes(ALL)) this.error('Vite asks for files ahead in another way now.');
        return code.replace(ALL, SAFE);
      },
    },
  };
}
