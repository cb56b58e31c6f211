/** Bundles `src/sandbox/guest` into the text that the sandbox's interpreter evaluates (docs/dev/adr/sandbox.md). */
import { fileURLToPath } from 'node:url';
import { build, type Plugin, type Rolldown } from 'vite';

const ID = 'virtual:guest-source';
const ROOT = fileURLToPath(new URL('../src/sandbox', import.meta.url));

/** Provides `virtual:guest-source`. Every build that reaches the sandbox needs it, and so do its workers. */
export function guestSource(): Plugin {
  return {
    name: 'lightcone-guest-source',
    resolveId: { filter: { id: new RegExp(`^${ID}$`) }, handler: () => `\0${ID}` },
    load: {
      filter: { id: new RegExp(`^\0${ID}$`) },
      async handler() {
        const { code, moduleIds } = await bundleGuest();
        for (const file of moduleIds) this.addWatchFile(file);
        // The function keeps the guest's variables out of the global scope, which untrusted code can read.
        const script = `(function (exports) {\n'use strict';\n${code}\nreturn exports;\n})({})`;
        return `export const GUEST_SOURCE = ${JSON.stringify(script)};`;
      },
    },
  };
}

/** Only strips types and joins the modules: lowered or optimized code could call other built-ins, and those are metered. */
async function bundleGuest(): Promise<Rolldown.OutputChunk> {
  const result = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'guest/index.ts',
      write: false,
      target: 'esnext',
      rolldownOptions: {
        treeshake: false,
        // Leaves out the comments that name each file by its path on this machine.
        experimental: { attachDebugInfo: 'none' },
        output: { format: 'cjs', minify: false, comments: false, strict: false, generatedCode: { symbols: false } },
      },
    },
  });
  // One entry without watching gives one output.
  return (result as Rolldown.RolldownOutput).output[0];
}
