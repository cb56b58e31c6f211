// The `lightcone` command in a checkout, where the command and the page are built on demand.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { importSource } from './import-source.mjs';
import { root, statSources, viteBuild } from './tools.mjs';

const PAGE_SOURCES = ['src', 'public', 'docs', 'CHANGELOG.md', 'index.html', 'package-lock.json', 'vite.config.ts'];
const folder = join(root, 'dist');

export async function runCommand(args) {
  const { main } = await importSource('src/node/cli/main.ts');
  await main(args, { folder, build, buildSingleFile });
}

let pageBuild;

/** Builds the page unless it is up to date. `npm start` begins this while the command is still being bundled. */
export function build() {
  pageBuild ??= buildIfOutdated();
  return pageBuild;
}

async function buildIfOutdated() {
  const built = modified('index.html');
  if (statSources(PAGE_SOURCES).every(({ mtimeMs }) => mtimeMs <= built)) return;
  process.stderr.write('Building the lab. This takes about half a minute, once after each change.\n');
  await viteBuild('vite.config.ts');
}

let singleFileBuild;

/** Requests that arrive during the build wait for the same build. */
async function buildSingleFile() {
  if (singleFileBuild === undefined && modified('lightcone.html') >= modified('index.html')) return;
  singleFileBuild ??= viteBuild('scripts/single.config.ts').finally(() => {
    singleFileBuild = undefined;
  });
  await singleFileBuild;
}

function modified(file) {
  return statSync(join(folder, file), { throwIfNoEntry: false })?.mtimeMs ?? -1;
}
