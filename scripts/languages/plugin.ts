/** Gives every English text its key, and the page a catalog to look it up in (docs/dev/adr/languages.md). */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { collect, prefixOf } from './collect.ts';
import { exportsOf } from './english.ts';
import { filesIn, languageCodes, readText, SRC, STRINGS, sourceOf, translationPathOf } from './folders.ts';

const CATALOG = /\/src\/strings\/catalog\.ts$/;
/** It names the built file too, and by that name the service worker tells the languages apart. */
const TEXTS = /language\.([^.]+)\.texts(\.lessons)?$/;
/** Practice goes with the lessons. So do topics: the built page reads them from its contents, which are translated already. */
const LESSON = /\/lessons\/.+\.lesson$|\/.+\.topic$|^practice|^teach\/|\/(?:practice-|exam\/)\d+$/;
const IMPORT = "import { localized } from '#language';\n";

/** For the page: a language and its lessons are two files, each loaded when needed. Builds for Node stay English. */
export function languages(contentsPatch: (language: string) => Promise<unknown>): Plugin {
  return {
    name: 'lightcone-languages',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    resolveId: { filter: { id: TEXTS }, handler: (id) => `\0${id.replace('\0', '')}.js` },
    async load(id) {
      if (CATALOG.test(id)) return catalogOfAll();
      const [, language, lessons] = TEXTS.exec(id.replace(/\.js$/, '')) ?? [];
      if (language === undefined) return keyedFile(id);
      for (const path of filesIn(join(STRINGS, language)))
        for (const file of [join(STRINGS, language, path), sourceOf(path)].filter(existsSync)) this.addWatchFile(file);
      const all = collect(language);
      const wantsLessons = lessons !== undefined;
      const texts = Object.fromEntries(Object.entries(all.texts).filter(([key]) => LESSON.test(key) === wantsLessons));
      if (wantsLessons) return `export default ${asCode(texts)};`;
      // The dev server computes the contents in the page, which needs the lessons from the start.
      if (this.environment.mode !== 'build') return `export default ${asCode(all)};`;
      return `export default ${asCode({ ...all, texts, contents: await contentsPatch(language) })};`;
    },
  };
}

/** For workers, which get their catalog from the page. */
export function keyedTexts(): Plugin {
  return { name: 'lightcone-keyed-texts', enforce: 'pre', load: keyedFile };
}

/** For a build with one fixed language. */
export function oneLanguage(language: string): Plugin | undefined {
  if (language === 'en') return undefined;
  if (!languageCodes().includes(language)) throw new Error(`src/strings has no language "${language}"`);
  return withCatalog(() => `createCatalog(${asCode(collect(language))})`);
}

/** For a bundle that serves each language. A constant `CHOSEN_LANGUAGE` must be put before it. */
export function anyLanguage(): Plugin {
  const catalogs = () => languageCodes().map((code) => `'${code}': () => createCatalog(${asCode(collect(code))})`);
  return withCatalog(() => `({ ${catalogs().join()} })[CHOSEN_LANGUAGE]?.()`);
}

function withCatalog(expression: () => string): Plugin {
  const catalog = () => `
    import { createCatalog } from './create-catalog.ts';
    export const languages = [];
    export async function loadLanguage() {}
    export async function fetchLanguage() {}
    export async function loadLessonTexts() {}
    export const catalog = ${expression()};`;
  return {
    name: 'lightcone-fixed-catalog',
    enforce: 'pre',
    load: (id) => (CATALOG.test(id) ? catalog() : keyedFile(id)),
  };
}

function catalogOfAll(): string {
  const codes = languageCodes();
  const loaders = (part: string) => codes.map((code) => `'${code}': () => import('language.${code}.${part}')`).join();
  return `
    import { loadCatalog } from './load-catalog.ts';
    export const languages = ${JSON.stringify(['en', ...codes])};
    export let catalog;
    export function setCatalog(ofPage) { catalog = ofPage; }
    const texts = { ${loaders('texts')} };
    export async function loadLanguage() { catalog = await loadCatalog(texts); }
    export async function fetchLanguage(code) { await texts[code]?.(); }
    export async function loadLessonTexts() {
      const loaders = { ${loaders('texts.lessons')} };
      if (catalog !== undefined) catalog.add((await loaders[catalog.language]()).default);
    }`;
}

/** Rewrites a strings, lesson or topic file to look up its translation. Returns undefined for other files. */
function keyedFile(id: string): string | undefined {
  const src = `${normalizePath(SRC)}/`;
  const path = id.startsWith(src) ? id.slice(src.length) : '';
  const source = path.replace(/\?.*/, '');
  const translations = translationPathOf(source);
  if (translations !== undefined) return withKeys(readText(join(SRC, source)) ?? '', prefixOf(translations));
  const file = /^(.*\.(?:lesson|topic))\?raw$/.exec(path)?.[1];
  if (file === undefined || !languageCodes().some((code) => existsSync(join(STRINGS, code, file)))) return undefined;
  return `${IMPORT}export default localized('${file}', ${JSON.stringify(readText(join(SRC, file)))});`;
}

/** `export const cut = 'cut'` becomes `export const cut = localized('stage.0', 'cut')`. */
export function withKeys(code: string, prefix: string): string {
  const wrapped = exportsOf(code).texts.reduceRight(
    (text, { start, end }, index) =>
      `${text.slice(0, start)}/* @__PURE__ */ localized('${prefix}${index}', ${text.slice(start, end)})${text.slice(end)}`,
    code,
  );
  return wrapped + IMPORT;
}

/** Engines read JSON faster than a literal. */
function asCode(data: unknown): string {
  return `JSON.parse(${JSON.stringify(JSON.stringify(data))})`;
}
