import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeOut } from '../../../src/node/cli/write-out.ts';
import { runProgram } from '../../support/run-program.ts';
import { COMMAND } from './lightcone.ts';

let folder: string;
const at = (name: string) => join(folder, name);
const read = (name: string) => fs.readFileSync(at(name), 'utf8');
const write = (name: string) => writeOut('new', at(name), 'out');

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'lightcone-out-'));
  fs.writeFileSync(at('file'), 'old text');
});
afterEach(() => fs.rmSync(folder, { recursive: true }));

it.each(['file', 'missing'])('follows a chain of links to %s', (target) => {
  fs.symlinkSync(target, at('inner'));
  fs.symlinkSync('inner', at('outer'));
  write('outer');
  expect([fs.readlinkSync(at('outer')), fs.readlinkSync(at('inner')), read(target)]).toEqual(['inner', target, 'new']);
});

it.each([0o600, 0o777])('keeps the mode %d, and leaves no other file', (mode) => {
  fs.chmodSync(at('file'), mode);
  write('file');
  expect([fs.statSync(at('file')).mode & 0o777, read('file'), fs.readdirSync(folder)]).toEqual([mode, 'new', ['file']]);
});

it('keeps hard links together', () => {
  fs.linkSync(at('file'), at('other'));
  write('other');
  expect(read('file')).toBe('new');
});

it('writes into a named pipe', () => {
  execFileSync('mkfifo', [at('pipe')]);
  const reader = fs.openSync(at('pipe'), fs.constants.O_RDONLY | fs.constants.O_NONBLOCK);
  write('pipe');
  expect([fs.readFileSync(reader, 'utf8'), fs.statSync(at('pipe')).isFIFO()]).toEqual(['new', true]);
  fs.closeSync(reader);
});

it('refuses a folder and a loop of links', () => {
  fs.symlinkSync('loop', at('loop'));
  for (const name of ['.', 'loop']) expect(() => write(name)).toThrow('cannot be written');
  expect(fs.readlinkSync(at('loop'))).toBe('loop');
});

it('appends where the path leads to a standard output that appends', () => {
  const log = fs.openSync(at('file'), 'a');
  runProgram(process.execPath, [COMMAND, 'simulate', '-', '--out', at('file')], {
    input: 'raft duration=100ms',
    stdio: ['pipe', log, 'pipe'],
  });
  fs.closeSync(log);
  expect(read('file')).toMatch(/^old text\{/);
});
