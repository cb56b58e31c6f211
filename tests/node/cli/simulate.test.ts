import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { lightcone } from './lightcone.ts';

const folder = mkdtempSync(join(tmpdir(), 'simulate-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** A name with a `#` is a file's where there is such a file. */
const file = join(folder, 'run #1.txt');
writeFileSync(file, 'raft duration=300ms');

const simulate = (...args: string[]) => lightcone(['simulate', ...args]);

describe('simulate', () => {
  it('prints the trace as JSON and nothing else', () => {
    const { status, stdout, stderr } = simulate(file);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(JSON.parse(stdout)).toMatchObject({ format: 'lightcone-trace', version: 1 });
  });

  it('writes a file whole or not at all', () => {
    const before = readdirSync(folder);
    const nowhere = simulate(file, '--out', join(folder, 'none', 'trace.json'));
    expect(nowhere).toMatchObject({ status: 2, stdout: '' });
    expect(readdirSync(folder)).toEqual(before);
    const trace = join(folder, 'trace.json');
    expect(simulate(file, '--out', trace)).toEqual({ status: 0, stdout: '', stderr: '' });
    expect(JSON.parse(readFileSync(trace, 'utf8'))).toMatchObject({ format: 'lightcone-trace' });
    expect(readdirSync(folder).filter((name) => name.endsWith('.part'))).toEqual([]);
  });

  it.each([
    [[file, '--until', '-5'], '--until takes a number from 0 to 600000, not "-5"'],
    [[file, '--out', ''], '--out names no file'],
    [['#v1/raft;@1s_C9_write_x'], 'line 2: workload[0].client: "C9" is no client of this run (C1)'],
    [['#/constructor/toString'], '#/constructor/toString is no run of the gallery'],
  ])('says what is wrong in one line: %j', (args, sentence) => {
    expect(simulate(...args)).toEqual({ status: 2, stdout: '', stderr: `${sentence}\n` });
  });
});
