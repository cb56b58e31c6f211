// Builds what the package contains into `lib`: the command, the library, its types and the page.
// LIGHTCONE_BUILT_PAGE names the output of an earlier `npm run build`, to use instead of building the page again.
import { execSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hasTools, root, runNode, viteBuild } from './tools.mjs';

const lib = join(root, 'lib');

if (!hasTools()) installTools();
await viteBuild('scripts/build/package.config.ts');
await buildTypes();
cpSync(process.env.LIGHTCONE_BUILT_PAGE ?? (await buildPage()), join(lib, 'page'), { recursive: true });

/** npm does not install them for a global install, nor for a fresh clone. The flags undo those of the npm that called us. */
function installTools() {
  const flags =
    '--prefix=. --global=false --location=project --include=dev --dry-run=false --ignore-scripts --no-audit';
  execSync(`npm ci ${flags}`, { cwd: root, stdio: ['ignore', 2, 2] });
}

async function buildPage() {
  await viteBuild('vite.config.ts');
  await viteBuild('scripts/single.config.ts');
  return join(root, 'dist');
}

/** Declares the library's entry, then each file that a declaration imports. Most of the sources are never reached. */
async function buildTypes() {
  const options = ['--ignoreConfig', '--noCheck', '--noResolve', '--target', 'es2025', '--rootDir', 'src'];
  const output = ['--declaration', '--emitDeclarationOnly', '--isolatedDeclarations', '--outDir', 'lib/types'];
  const files = new Set([join('node', 'api', 'index.ts')]);
  for (const file of files) {
    await runNode('node_modules/typescript/bin/tsc', ...options, ...output, join('src', file));
    const declaration = readFileSync(join(lib, 'types', file.replace(/ts$/, 'd.ts')), 'utf8');
    for (const [, target] of declaration.matchAll(/^(?:import|export) .* from '(.+)';$/gm)) {
      if (!target.startsWith('.')) throw new Error(`the library's types must not need ${target}: see src/${file}`);
      files.add(join(dirname(file), target));
    }
  }
}
