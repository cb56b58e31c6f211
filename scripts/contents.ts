/** Evaluates `build-time-data.ts`, so that the page gets that data without loading every protocol. */
import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';
import { keptIn } from '../src/core/base/memoize.ts';
import { patchOf } from '../src/strings/patch.ts';
import { SHORT_CLASS_NAMES } from './class-names.ts';
import { guestSource } from './guest-source.ts';
import { languageInAddress } from './languages/plugin.ts';

export function contents(code: string): Plugin {
  return {
    name: 'lightcone-contents',
    apply: 'build',
    load: {
      filter: { id: /\/src\/(teach\/(contents|heads)|app\/shell\/routes\/first-forms)\.ts$/ },
      async handler(id) {
        const data = await dataIn(code);
        if (id.endsWith('first-forms.ts'))
          return `export const FIRST_FORMS = new Map(${JSON.stringify(data.firstForms())});`;
        const name = id.endsWith('heads.ts') ? 'heads' : 'contents';
        return `
          import { catalog } from '../strings/catalog.ts';
          import { applyPatch } from '../strings/patch.ts';
          const data = JSON.parse(${JSON.stringify(JSON.stringify(data[name]))});
          export const ${name} = applyPatch(data, catalog?.contents?.${name});`;
      },
    },
  };
}

/** Puts the front page's first screen into `index.html` (docs/dev/adr/static-pages.md). */
export function firstScreen(): Plugin {
  return {
    name: 'lightcone-first-screen',
    apply: 'build',
    transformIndexHtml: async (html) => (await dataIn('en')).withFrontPage(html),
  };
}

/** The patch that turns the English contents and their heads into those of a language. */
export async function contentsPatch(code: string): Promise<unknown> {
  return patchOf(await contentsIn('en'), await contentsIn(code));
}

type Data = typeof import('./build-time-data.ts');

async function contentsIn(code: string): Promise<unknown> {
  const { contents, heads } = await dataIn(code);
  return { contents, heads };
}

function dataIn(code: string): Promise<Data> {
  return importIn<Data>(fileURLToPath(new URL('build-time-data.ts', import.meta.url)), code);
}

const bundles = new Map<string, Promise<string>>();

/** Imports a module in the language `code`. All languages share one bundle. */
export async function importIn<Module>(file: string, code: string): Promise<Module> {
  return import(`${await keptIn(bundles, file, bundle)}?${code}`);
}

/** Returns the bundle's address. */
async function bundle(file: string): Promise<string> {
  // Inside node_modules, so that its imports resolve.
  const outDir = resolve(`node_modules/.cache/lightcone/contents/${process.pid}-${performance.now()}`);
  process.on('exit', () => rmSync(outDir, { recursive: true, force: true }));
  await build({
    configFile: false,
    logLevel: 'error',
    plugins: [languageInAddress(), guestSource()],
    css: SHORT_CLASS_NAMES,
    build: {
      outDir,
      copyPublicDir: false,
      ssr: file,
      rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'module.js' } },
    },
  });
  return pathToFileURL(`${outDir}/module.js`).href;
}
