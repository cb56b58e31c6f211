/** The package as a user gets it: installed outside the checkout, under a path with a blank. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { expect, hash, test } from './lab.ts';

const SCENARIO = 'two-phase-commit duration=1s\n@100ms C1 write x=1';
const SCRIPT = `import { checkHistory, InputError, simulate, type SweepRow, sweep, type Trace, verify } from 'lightcone';
const trace: Trace = await simulate(${JSON.stringify(SCENARIO)});
const { verdict } = await checkHistory(trace, { model: 'eventual' });
const { complete } = await verify('raft processes=3 clients=0', { timeouts: 1, workers: 2 });
const rows: readonly SweepRow[] = (await sweep('raft duration=1s', { seeds: [1, 2], workers: 2 })).rows;
// @ts-expect-error: the option is called crashes
const path = await verify('raft', { crash: 1 }).catch((error) => error instanceof InputError && error.problems[0]?.path);
console.log(JSON.stringify({ hash: trace.hash, verdict, complete, path, rows }));
`;

let root = '';
test.describe.configure({ timeout: 600_000 });
test.beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lightcone package '));
});
test.afterEach(() => rmSync(root, { recursive: true, force: true }));

test('works from the file that npm pack writes', async ({ page }) => {
  const project = newProject();
  const [{ filename, files }] = JSON.parse(await run('.', 'npm', 'pack', '--json', '--pack-destination', root));
  const paths: string[] = files.map(({ path }) => path);
  expect(paths.filter((path) => !path.startsWith('lib/')).sort()).toEqual(['LICENSE', 'README.md', 'package.json']);
  expect(paths).toEqual(expect.arrayContaining(['lib/licenses.txt', 'lib/page/licenses.txt']));
  expect(paths.filter((path) => /\.(test|spec)\.|\.map$|workbench\.png/.test(path))).toEqual([]);
  // Of the docs' pictures, only those that the page's manual shows.
  const pictures = paths
    .filter((path) => path.endsWith('.webp'))
    .map((path) => path.replace(/^.*\/|-[\w-]{8}(?=\.)/g, ''));
  expect(pictures.sort()).toEqual(readdirSync('docs/tutorial').sort());
  await run(project, 'npm', 'install', '--offline', join(root, filename));
  expect(readdirSync(join(project, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['lightcone']);
  await useIt(project, join(project, 'node_modules/.bin/lightcone'), page);
});

// Global, because that is the harder case: see `scripts/build/prepare.mjs`.
test('works from a git URL', async ({ page }) => {
  test.skip(process.env.LIGHTCONE_THOROUGH !== '1', 'It installs the tools and builds the package again: test:long.');
  const [project, repository, prefix] = [newProject(), join(root, 'repository'), join(root, 'global')];
  for (const path of [
    'package.json',
    'package-lock.json',
    '.gitignore',
    'LICENSE',
    'CHANGELOG.md',
    'tsconfig.json',
    'vite.config.ts',
    'src',
    'scripts',
    'docs',
  ])
    cpSync(path, join(repository, path), { recursive: true });
  const git = (...args: string[]) =>
    run(repository, 'git', '-c', 'user.name=test', '-c', 'user.email=test@example.org', ...args);
  await git('init');
  await git('add', '.');
  await git('commit', '--message=test', '--no-gpg-sign', '--no-verify');
  // The build tools come from npm's cache, where the install of this checkout has left them.
  await run(
    project,
    'npm',
    'install',
    '--global',
    '--prefix',
    prefix,
    '--prefer-offline',
    '--allow-git=root',
    `git+${pathToFileURL(repository)}`,
  );
  rmSync(repository, { recursive: true });
  cpSync(join(prefix, 'lib/node_modules'), join(project, 'node_modules'), { recursive: true });
  await useIt(project, join(prefix, 'bin/lightcone'), page);
});

function newProject(): string {
  const project = join(root, 'my project');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(project, 'my run.scenario'), SCENARIO);
  writeFileSync(join(project, 'script.ts'), SCRIPT);
  return project;
}

async function useIt(project: string, command: string, page: Page): Promise<void> {
  const lightcone = (...args: string[]) => run(project, command, ...args);
  const trace = JSON.parse(await lightcone('simulate', 'my run.scenario'));
  const verified = await lightcone('verify', '#v1/raft_processes=3_clients=0', '--timeouts=1', '--workers=2');
  expect(JSON.parse(verified)).toMatchObject({ complete: true, violation: null });

  const [exercise, answer] = ['exercise', 'answer'].map((name) =>
    resolve(`tests/released/files/${name}-broadcast.scenario`),
  );
  expect(await lightcone('grade', exercise, answer)).toContain('answer-broadcast,true,');

  const strict = ['--strict', '--exactOptionalPropertyTypes', '--skipLibCheck', 'false', '--module', 'nodenext'];
  await run(project, resolve('node_modules/.bin/tsc'), ...strict, '--target', 'es2022', 'script.ts');
  expect(JSON.parse(await run(project, process.execPath, 'script.js'))).toEqual({
    ...{ hash: trace.hash, verdict: 'undecided', complete: true, path: 'crash' },
    rows: JSON.parse(await lightcone('sweep', '#v1/raft_duration=1s', '--seeds=1-2', '--workers=2', '--json')).rows,
  });

  const echo = ['-w', 'echo', '--bin', resolve('tests/analysis/programs/js/echo.mjs'), '--node-count=1', '--rate=100'];
  const tester = spawn(command, ['test', ...echo, '--time-limit=0.1', '--out=my.tape', '--open', '--port=0'], {
    cwd: project,
    // Playwright sets FORCE_COLOR. Beside a user's NO_COLOR, Node's warning about that would be the first line.
    env: { ...process.env, BROWSER: 'none', FORCE_COLOR: undefined },
  });
  try {
    const [[result], [line]] = await Promise.all([once(tester.stdout, 'data'), once(tester.stderr, 'data')]);
    expect(JSON.parse(result)).toMatchObject({ verdict: 'holds' });
    const tape = await page.request.get(/http\S+/.exec(line)[0].replace('#/tape?file=', ''));
    expect(await tape.body()).toEqual(readFileSync(join(project, 'my.tape')));
    expect(tape.url()).toMatch(/\/[0-9a-f-]{36}\/run\.tape$/);
    expect((await page.request.get(new URL('/run.tape', tape.url()).href)).status()).toBe(404);
    expect((await page.request.get(tape.url(), { headers: { host: 'other.example' } })).status()).toBe(403);
  } finally {
    tester.kill();
  }

  await lightcone('site', 'my site');
  expect(readFileSync(join(project, 'my site/index.html'), 'utf8')).toBe(readFileSync('dist/index.html', 'utf8'));
  expect(existsSync(join(project, 'my site/lightcone.html'))).toBe(existsSync('dist/lightcone.html'));

  const server = spawn(command, ['serve', 'my run.scenario', '--port=0'], {
    cwd: project,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const [line] = await once(server.stdout, 'data');
    await page.goto(/http\S+/.exec(line)[0]);
    expect(await hash(page)).toContain(trace.hash);
    // A whole site takes minutes. `serve` makes the same files one by one.
    const file = (name: string) => page.request.get(new URL(`/${name}`, page.url()).href);
    expect((await (await file('raft/start-up/preview.png')).body()).toString('latin1', 1, 4)).toBe('PNG');
    for (const name of ['sitemap.xml', 'llms.txt'])
      expect(await (await file(name)).text()).toContain(new URL('/manual/', page.url()).href);
    const notices = readFileSync(join(project, 'node_modules/lightcone/lib/licenses.txt'), 'utf8');
    for (const name of ['@resvg/resvg-wasm', 'The Inter Project', 'The JetBrains Mono Project'])
      expect(notices).toContain(name);
    await page.close();
  } finally {
    server.kill();
  }
}

/** Returns standard output; rejects unless the exit code is 0. */
async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  // The page was built for the other journeys. Building it again would take a minute for each install.
  const env = { ...process.env, LIGHTCONE_BUILT_PAGE: resolve('dist') };
  return (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 2 ** 26 })).stdout;
}
