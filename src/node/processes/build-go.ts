/** Builds a file or a folder of Go into a module for the virtual clock, with the user's own toolchain. */
import { once } from 'node:events';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { isWasm, REAL_TIME_HINT } from '../../analysis/programs/wasm/load-module.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { openScratch, type Scratch } from './process-group.ts';

export interface GoBuild {
  readonly bytes: Uint8Array;
  /** Sentences for the user. */
  readonly notes: readonly string[];
}

/** Runs `go` in the folder. Gives its standard output, or its complaint. */
type Go = (args: readonly string[], environment?: NodeJS.ProcessEnv) => Promise<Result<string, string>>;

/** Go 1.21 introduced GOOS=wasip1. */
const OLDEST_MINOR = 21;
const NEEDS_GO = `Go source needs Go 1.${OLDEST_MINOR} or later (https://go.dev/dl/).`;
const TARGET = { GOOS: 'wasip1', GOARCH: 'wasm', CGO_ENABLED: '0' };
/** Neither the folder's path nor its commit may change the module, and GOFLAGS may not strip it. */
const BUILD: readonly string[] = ['build', '-trimpath', '-buildvcs=false', '-ldflags='];
const MAX_COMPLAINT_LINES = 30;
const MAX_SUGGESTIONS = 8;
const SAME_PID =
  'On the virtual clock, os.Getpid() returns the same number on every node. Use the node id to tell nodes apart.';
const MAIN = /^func main\(/m;

interface Source {
  readonly name: string;
  readonly text: string;
}

/** `path` is a folder, or the file with `func main`. Writes nothing into the folder. */
export async function buildGo(path: string): Promise<Result<GoBuild, string>> {
  const file = (await stat(path)).isDirectory() ? undefined : basename(path);
  const folder = file === undefined ? path : dirname(path);
  const names = (await readdir(folder)).filter((name) => isSource(name) || name === file).sort();
  if (names.length === 0) return fail(`The folder ${folder} has no Go files. ${await suggestion(folder)}`);
  const all = await Promise.all(
    names.map(async (name) => ({ name, text: await readFile(join(folder, name), 'utf8') })),
  );
  if (file === undefined) return build(path, folder, all);
  const alone = await build(
    path,
    folder,
    all.filter(({ name }) => name === file),
  );
  // The other files may be other programs, or this one's helpers.
  const withHelpers = all.filter(({ name, text }) => name === file || !MAIN.test(text));
  return !alone.ok && alone.error.includes('undefined') && withHelpers.length > 1
    ? build(path, folder, withHelpers)
    : alone;
}

async function build(path: string, folder: string, sources: readonly Source[]): Promise<Result<GoBuild, string>> {
  using scratch = openScratch();
  const output = join(scratch.folder, 'node.wasm');
  const problem = await compile(goIn(folder, scratch), path, path === folder, sources, output);
  const programs = sources.filter(({ text }) => MAIN.test(text)).map(({ name }) => name);
  if (problem?.includes('redeclared') && programs.length > 1)
    return fail(
      `The folder ${folder} has several programs. Give one file to --bin: ${programs.slice(0, MAX_SUGGESTIONS).join(', ')}.`,
    );
  if (problem !== undefined) return fail(problem);
  const bytes = await readFile(output);
  if (!isWasm(bytes)) return fail(`The Go files in ${folder} are not "package main". ${await suggestion(folder)}`);
  return ok({ bytes, notes: sources.some(({ text }) => text.includes('os.Getpid()')) ? [SAME_PID] : [] });
}

/** Returns the problem, if there is one. */
async function compile(
  go: Go,
  path: string,
  isFolder: boolean,
  sources: readonly Source[],
  output: string,
): Promise<string | undefined> {
  const settings = await go(['env', 'GOVERSION', 'GOMOD']);
  if (!settings.ok) return `Cannot build ${path}:\n${settings.error}`;
  const [version = '', moduleFile = ''] = settings.value.split(/\r?\n/);
  if (Number(/go1\.(\d+)/.exec(version)?.[1] ?? 0) < OLDEST_MINOR)
    return `The installed Go (${version || 'before go1.16'}) is too old. ${NEEDS_GO} ${REAL_TIME_HINT}`;
  // Outside a module, Go builds only files that are named.
  const packages = isFolder && moduleFile.endsWith('go.mod') ? ['.'] : sources.map(({ name }) => `./${name}`);
  let built = await go([...BUILD, '-o', output, ...packages], TARGET);
  // The terminal check of logrus 1.9 has no variant for wasip1. The one for App Engine needs no system call.
  if (!built.ok && /logrus.*terminal_check/.test(built.error))
    built = await go([...BUILD, '-tags=appengine', '-o', output, ...packages], TARGET);
  if (built.ok) return undefined;
  const hint = /undefined: (?:syscall|unix)\.|build constraints exclude/.test(built.error)
    ? `\nThe program may need something that Go lacks for WebAssembly (GOOS=wasip1). ${REAL_TIME_HINT}`
    : '';
  return `Cannot build ${path}:\n${built.error}${hint}`;
}

function goIn(folder: string, scratch: Scratch): Go {
  return async (args, environment) => {
    const env = { ...process.env, GOTMPDIR: scratch.folder, ...environment };
    const child = scratch.spawn('go', args, { cwd: folder, env });
    try {
      const [[code, signal], stdout, stderr] = await Promise.all([
        once(child, 'close'),
        text(child.stdout),
        text(child.stderr),
      ]);
      return code === 0
        ? ok(stdout)
        : fail(shortened(stderr.trim() || `"go" ended with ${signal ?? `exit code ${code}`}.`));
    } catch (error) {
      const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
      return fail(
        isMissing
          ? `There is no "go" on the PATH. ${NEEDS_GO} An executable or a built .wasm runs without Go.`
          : String(error),
      );
    }
  };
}

function shortened(complaint: string): string {
  const lines = complaint.split('\n').filter((line) => !line.startsWith('go: downloading '));
  const more = lines.length - MAX_COMPLAINT_LINES;
  return [...lines.slice(0, MAX_COMPLAINT_LINES), ...(more > 0 ? [`… and ${more} more lines`] : [])].join('\n');
}

function isSource(name: string): boolean {
  return /^[^._].*(?<!_test)\.go$/.test(name);
}

async function suggestion(folder: string): Promise<string> {
  const programs = (await programsIn(folder, 2)).filter((path) => path !== folder).slice(0, MAX_SUGGESTIONS);
  return programs.length > 0
    ? `Name the folder of one program: ${programs.join(', ')}.`
    : 'Name the folder with "package main", or an executable in any language.';
}

/** Folders with a main.go, down to `depth` levels, as in cmd/broadcast. Unreadable folders have none. */
async function programsIn(folder: string, depth: number): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  const found = entries.some(({ name }) => name === 'main.go') ? [folder] : [];
  for (const entry of entries)
    if (depth > 0 && entry.isDirectory() && !entry.name.startsWith('.'))
      found.push(...(await programsIn(join(folder, entry.name), depth - 1)));
  return found.sort();
}
