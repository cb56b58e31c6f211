/** Evaluates `build-time-data.ts`, so that the page gets that data without loading every protocol. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build, type Plugin, type Rolldown } from 'vite';
import { keptIn } from '../src/core/base/memoize.ts';
import { patchOf } from '../src/strings/patch.ts';
import { SHORT_CLASS_NAMES } from './class-names.ts';
import { guestSource } from './guest-source.ts';
import { anyLanguage } from './languages/plugin.ts';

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

const computed = new Map<string, Promise<Data>>();

function dataIn(code: string): Promise<Data> {
  return keptIn(computed, code, () => importIn(fileURLToPath(new URL('build-time-data.ts', import.meta.url)), code));
}

const bundles = new Map<string, Promise<string>>();

/** Imports a module in the language `code`. All languages share one bundle. */
export async function importIn<Module>(file: string, code: string): Promise<Module> {
  const text = await keptIn(bundles, file, bundle);
  // Inside node_modules, so that its imports resolve. Unique, because Node caches imported modules.
  const copy = `node_modules/.cache/lightcone/contents/${code}-${process.pid}-${performance.now()}.mjs`;
  mkdirSync(dirname(copy), { recursive: true });
  writeFileSync(copy, `const CHOSEN_LANGUAGE = '${code}';\n${text}`);
  const module = await import(pathToFileURL(copy).href);
  rmSync(copy);
  return module;
}

async function bundle(file: string): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    plugins: [anyLanguage(), guestSource()],
    css: SHORT_CLASS_NAMES,
    build: { write: false, ssr: file, rolldownOptions: { output: { codeSplitting: false } } },
  });
  // One entry without watching gives one output.
  return (result as Rolldown.RolldownOutput).output[0].code;
}
