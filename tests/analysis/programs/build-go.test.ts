import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { loadModule } from '../../../src/analysis/programs/wasm/load-module.ts';
import { buildGo } from '../../../src/node/processes/build-go.ts';
import { findProgram } from '../../../src/node/processes/executable.ts';
import { BUILD_TIMEOUT_MS, hasGo } from './go.ts';

const MODULE = { 'go.mod': 'module example.com/m\ngo 1.21\n' };
const MAIN = 'package main\nfunc main() {}\n';

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'go folder é-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  }
  return folder;
}

const problemOf = async (files: Record<string, string>) => (await buildGo(folderWith(files))).error;

afterEach(() => vi.unstubAllEnvs());

describe('a folder that cannot be built', () => {
  it('names the programs below it', async () => {
    expect(await problemOf({ ...MODULE, 'cmd/echo/main.go': MAIN })).toMatch(/has no Go files.*cmd.echo/);
  });

  it('says that Go is missing', async () => {
    vi.stubEnv('PATH', folderWith({}));
    expect(await problemOf({ 'main.go': MAIN })).toContain('There is no "go" on the PATH');
  });

  it('says that Go is too old', async () => {
    vi.stubEnv('PATH', folderWith({ go: '#!/bin/sh\necho go1.20.4\n' }));
    expect(await problemOf({ 'main.go': MAIN })).toMatch(/go1\.20\.4\) is too old.*real time/);
  });
});

describe.skipIf(!hasGo)('building a folder (needs Go)', { timeout: BUILD_TIMEOUT_MS }, () => {
  it('builds one of several programs by its file, with its helpers', async () => {
    const helped = 'package main\nfunc main() { help() }\n';
    const folder = folderWith({ ...MODULE, 'a.go': MAIN, 'b.go': helped, 'help.go': 'package main\nfunc help() {}\n' });
    expect((await buildGo(folder)).error).toContain('Give one file to --bin: a.go, b.go.');
    for (const name of ['a.go', 'b.go']) {
      expect(findProgram(join(folder, name), []).value.kind).toBe('go-source');
      expect((await buildGo(join(folder, name))).error).toBeUndefined();
    }
  });

  it('needs no go.mod, writes nothing there, and keeps names whatever GOFLAGS says', async () => {
    vi.stubEnv('GOFLAGS', '-ldflags=-s');
    const folder = folderWith({ 'main.go': MAIN });
    const built = await buildGo(folder);
    expect((await loadModule(built.value.bytes)).error).toBeUndefined();
    expect(readdirSync(folder)).toEqual(['main.go']);
  });

  it('gives the same bytes wherever the folder is', async () => {
    const build = async () => (await buildGo(folderWith({ ...MODULE, 'main.go': MAIN }))).value.bytes;
    expect(Buffer.compare(await build(), await build())).toBe(0);
  });

  it('shows the errors of the compiler', async () => {
    const problem = await problemOf({ ...MODULE, 'main.go': 'package main\nfunc main() { nothing() }' });
    expect(problem).toMatch(/main\.go:2:15: undefined: nothing$/);
  });

  it('points to real time if the program needs what WebAssembly lacks', async () => {
    const main = 'package main\nimport "syscall"\nfunc main() { syscall.Flock(0, 0) }';
    expect(await problemOf({ ...MODULE, 'main.go': main })).toContain('real time');
  });

  it('refuses a library', async () => {
    expect(await problemOf({ ...MODULE, 'node.go': 'package node' })).toContain('not "package main"');
  });

  it('sets the build tag that logrus needs', async () => {
    const problem = await problemOf({
      ...MODULE,
      'main.go': 'package main\nimport _ "example.com/m/logrus"\nfunc main() {}',
      'logrus/doc.go': 'package logrus',
      'logrus/terminal_check_notappengine.go': '//go:build !appengine\n\npackage logrus\nvar _ = isTerminal',
    });
    expect(problem).toBeUndefined();
  });

  it('warns that all nodes have one process id', async () => {
    const built = await buildGo(folderWith({ 'main.go': 'package main\nimport "os"\nfunc main() { os.Getpid() }' }));
    expect(built.value.notes).toEqual([expect.stringContaining('same number on every node')]);
  });
});
