/** Evaluates `build-time-data.ts`, so that the page gets that data without loading every protocol. */
import { rmSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';
import { patchOf } from '../src/strings/patch.ts';
import { SHORT_CLASS_NAMES } from './class-names.ts';
import { guestSource } from './guest-source.ts';
import { oneLanguage } from './languages/plugin.ts';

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

const computed = new Map<string, Promise<Data>>();

async function contentsIn(code: string): Promise<unknown> {
  const { contents, heads } = await dataIn(code);
  return { contents, heads };
}

function dataIn(code: string): Promise<Data> {
  const data =
    computed.get(code) ?? importIn<Data>(fileURLToPath(new URL('build-time-data.ts', import.meta.url)), code);
  computed.set(code, data);
  return data;
}

/** Builds and imports a module in the language `code`. */
export async function importIn<Module>(file: string, code: string): Promise<Module> {
  // Inside node_modules, so that its imports resolve. Unique per build, because Node caches imported modules.
  const outDir = `node_modules/.cache/lightcone/contents/${code}-${process.pid}-${performance.now()}`;
  await build({
    configFile: false,
    logLevel: 'error',
    plugins: [oneLanguage(code), guestSource()],
    css: SHORT_CLASS_NAMES,
    build: {
      outDir,
      copyPublicDir: false,
      ssr: file,
      rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'module.js' } },
    },
  });
  const module = await import(pathToFileURL(`${outDir}/module.js`).href);
  rmSync(outDir, { recursive: true });
  return module;
}
