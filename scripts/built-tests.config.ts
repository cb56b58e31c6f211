/**
 * The unit tests as `npm test` runs them. They are built first, so that Node links the modules natively and V8 can
 * optimize calls between them. Run from source, as by `npx vitest run FILE`, they take about a third longer.
 */
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import lab from '../vite.config.ts';
import { sourcePlugins } from './build/source-plugins.ts';

const root = join(import.meta.dirname, '..');
const outDir = join(root, 'node_modules/.cache/lightcone/tests');

/** A run of some tests names its files, so that no others are built. */
const tests = process.env.LIGHTCONE_TEST_FILES?.split('\n') ?? globSync('tests/**/*.test.{ts,tsx}', { cwd: root });
/** Tests that mock or reload modules must run from source. `openPage`, `newTab` and `fakeFrames` do that. */
const isReplacing = (file: string) =>
  /\b(vi\.mock|vi\.resetModules|openPage|newTab|fakeFrames)\(/.test(readFileSync(join(root, file), 'utf8'));
const [fromSource, built] = [tests.filter(isReplacing), tests.filter((file) => !isReplacing(file))];

/** Points `import.meta` at the source file, so that built tests find their fixtures. */
const whereSourcesLie: Plugin = {
  name: 'lightcone-where-sources-lie',
  transform: {
    order: 'pre',
    filter: { id: /\/(tests|scripts)\/.*\.tsx?$/, code: 'import.meta.' },
    handler: (code, id) =>
      code
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href))
        .replaceAll('import.meta.dirname', JSON.stringify(dirname(id))),
  },
};

await build({
  ...{ root, configFile: false, mode: 'test', logLevel: 'error' },
  plugins: [whereSourcesLie, ...sourcePlugins],
  resolve: lab.resolve ?? {},
  // Its inlined WebAssembly makes a folder of this name in the output, which would hide the package.
  ssr: { noExternal: ['@resvg/resvg-wasm'] },
  build: {
    ...{ ssr: true, target: 'node26', outDir, emptyOutDir: true, copyPublicDir: false, minify: false, sourcemap: true },
    rolldownOptions: {
      input: ['tests/setup.ts', ...built],
      output: { preserveModules: true, preserveModulesRoot: root, entryFileNames: '[name].js' },
    },
  },
});
// Below node_modules, the project's package.json does not count. Without one, Vitest would wrap every module again.
writeFileSync(join(outDir, 'package.json'), JSON.stringify({ type: 'module' }));

/**
 * Starts slow files first, so that no core is idle at the end: the from-source tests, which wait for Vite, and then
 * these folders. Without times from an earlier run Vitest goes by file size, and the slowest files are short.
 */
const SLOW = /\/(laws|scenes|runs|scene|verify|explore|manual)\/[^/]+$/;

class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const rank = ({ moduleId }: TestSpecification) => (!moduleId.startsWith(outDir) ? 0 : SLOW.test(moduleId) ? 1 : 2);
    return sorted.toSorted((a, b) => rank(a) - rank(b));
  }
}

/**
 * Each test passes new object shapes to the same functions, so V8's helper threads spent a third of all time on
 * reoptimizing. The options are filtered because Node refuses to start with one that its V8 lacks.
 */
const optionsOfV8 = execFileSync(process.execPath, ['--v8-options'], { encoding: 'utf8' });
const execArgv = [
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--max-inlined-bytecode-size-cumulative=200',
].filter((option) => optionsOfV8.includes(`  ${option.split('=')[0]} (`));

export default defineConfig({
  root,
  test: {
    // Otherwise a missing snapshot would be written anew, and its test would pass.
    update: 'none',
    passWithNoTests: lab.test?.passWithNoTests ?? false,
    sequence: { sequencer: SlowFirst },
    projects: [
      {
        ...lab,
        test: {
          ...lab.test,
          execArgv,
          name: 'from source',
          include: fromSource,
          setupFiles: ['tests/setup.ts', 'tests/fresh-modules.ts'],
        },
      },
      {
        test: {
          ...lab.test,
          execArgv,
          name: 'built',
          root: outDir,
          include: ['tests/**/*.test.js'],
          exclude: [],
          setupFiles: [join(outDir, 'tests/setup.js')],
        },
      },
    ],
  },
});
