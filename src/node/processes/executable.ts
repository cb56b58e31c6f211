/** Finds out what `--bin` names. A file that could not be started is refused with the reason and the remedy. */

import { accessSync, closeSync, constants, existsSync, openSync, readSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, extname, join, resolve } from 'node:path';
import { shellWord } from '../../analysis/programs/test-flags.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';

export interface ProgramFile {
  readonly kind: 'go-source' | 'wasm' | 'go-executable' | 'executable';
  /** Absolute, because nodes run in another folder. */
  readonly path: string;
}

/** Go's linker puts the build id within this many bytes. */
const HEAD_BYTES = 32 * 1024;
const INTERPRETERS = new Map([
  ['.py', 'python3'],
  ['.js', 'node'],
  ['.mjs', 'node'],
  ['.cjs', 'node'],
  ['.rb', 'ruby'],
  ['.clj', 'bb'],
  ['.exs', 'elixir'],
  ['.sh', 'sh'],
]);
const COMPILED = ['.rs', '.c', '.cc', '.cpp', '.zig', '.java', '.kt', '.hs', '.ml', '.cs'];

export function findProgram(name: string, args: readonly string[]): Result<ProgramFile, string> {
  // A shell does not expand the tilde of `--bin=~/node`.
  const local = resolve(name.replace(/^~(?=\/)/, homedir));
  // Only an interpreter is looked up: `--bin echo` must not run the system's echo when the build is missing.
  const path = existsSync(local) ? local : args.length > 0 && !name.includes('/') ? onPath(name) : undefined;
  if (path === undefined)
    return fail(
      /\s/.test(name)
        ? `"${name}" does not exist. --bin takes one file; put its arguments at the end, after --.`
        : `${local} does not exist. Build the program first, or check the path.`,
    );
  try {
    return inspect(name, path);
  } catch (error) {
    return fail(`${name} cannot be read: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function inspect(name: string, path: string): Result<ProgramFile, string> {
  const stat = statSync(path);
  if (stat.isDirectory()) return ok({ kind: 'go-source', path });
  if (!stat.isFile()) return fail(`${name} is neither a file nor a folder.`);
  if (stat.size === 0) return fail(`${name} is empty.`);
  const head = readHead(path);
  if (head.startsWith('\0asm') || extname(path) === '.wasm') return ok({ kind: 'wasm', path });
  const isText = !head.includes('\0');
  if (extname(path) === '.go' && isText && !head.startsWith('#!')) return ok({ kind: 'go-source', path });
  const problem = head.startsWith('#!') || isText ? scriptProblem(name, head) : binaryProblem(name, head);
  if (problem !== undefined) return fail(problem);
  if (!isExecutable(path)) return fail(`${name} is not executable. Run: chmod +x ${shellWord(name)}`);
  return ok({
    kind: head.includes('Go build ID') || head.includes('\0\0\0Go\0\0') ? 'go-executable' : 'executable',
    path,
  });
}

function scriptProblem(name: string, head: string): string | undefined {
  const extension = extname(name);
  if (head.startsWith('\uFEFF#!'))
    return `${name} has a byte order mark before its #! line. Save it as UTF-8 without BOM.`;
  if (/^#!(?!\[)/.test(head)) return shebangProblem(name, head.slice(2).split('\n', 1)[0] ?? '');
  if (COMPILED.includes(extension)) return `${name} is source code. Compile it, and give the executable to --bin.`;
  const example = `#!/usr/bin/env ${INTERPRETERS.get(extension) ?? 'python3'}`;
  return `${name} is not executable without a shebang: its very first line must name an interpreter, such as ${example}`;
}

function shebangProblem(name: string, line: string): string | undefined {
  if (process.platform === 'win32')
    return `Windows cannot start ${name} by itself. Use --bin INTERPRETER -- ${resolve(name)}`;
  if (line.endsWith('\r'))
    return `${name} has Windows line endings (CRLF), so its #! line names no interpreter. Save it with LF line endings.`;
  const [interpreter = '', command = ''] = line.trim().split(/\s+/);
  const missing = (what: string): string =>
    `The #! line of ${name} names the interpreter "${what}", which was not found. Install it, or change that line.`;
  if (!isExecutable(interpreter)) return missing(interpreter);
  const isLookedUp = basename(interpreter) === 'env' && /^\w[\w.+-]*$/.test(command);
  return isLookedUp && onPath(command) === undefined ? missing(command) : undefined;
}

function binaryProblem(name: string, head: string): string | undefined {
  if (head.startsWith('PK\x03\x04'))
    return `${name} is an archive. For a jar, use --bin java -- -jar ${shellWord(resolve(name))}`;
  if (head.startsWith('!<arch>')) return `${name} is a library, not a program. In Go, the package must be called main.`;
  return undefined;
}

function readHead(path: string): string {
  const bytes = Buffer.alloc(HEAD_BYTES);
  const file = openSync(path, 'r');
  try {
    return bytes.toString('utf8', 0, readSync(file, bytes));
  } finally {
    closeSync(file);
  }
}

function onPath(command: string): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter);
  return folders.flatMap((folder) => [resolve(folder, command), join(folder, `${command}.exe`)]).find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
