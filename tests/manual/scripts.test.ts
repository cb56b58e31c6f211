/**
 * The manual's commands and scripts run. A command finds the page's named blocks as files, and exits with 0 unless its
 * comment says `# exits with N`.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import * as library from '../../src/node/api/index.ts';
import { COMMAND } from '../node/cli/lightcone.ts';
import { runProgram } from '../support/run-program.ts';
import { examples, examplesIn } from './examples.ts';

/** `site` builds the whole page first. tests/e2e/package.spec.ts runs it. */
const commands = examplesIn('sh').filter(({ text }) => !text.startsWith('lightcone site '));

it.each(commands)(
  'the commands in $place run',
  ({ text, page }) => {
    const cwd = mkdtempSync(join(tmpdir(), 'lightcone-manual-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    for (const example of examples)
      if (example.page === page && example.file !== undefined) writeFileSync(join(cwd, example.file), example.text);
    for (const line of text.split('\n')) {
      const script = `lightcone() { "$NODE" "$COMMAND" "$@"; }\n${line}`;
      const env = { ...process.env, NODE: process.execPath, COMMAND };
      const { status, stderr } = runProgram('sh', ['-c', script], { cwd, env });
      expect(status, `${line}\n${stderr}`).toBe(Number(/# exits with (\d)/.exec(line)?.[1] ?? 0));
    }
  },
  120_000, // the first one may have to build the command
);

it.each(examplesIn('js'))(
  'the script in $place runs, and prints values that exist',
  async ({ text }) => {
    const printed: unknown[] = [];
    const body = text.replace(/^import (\{.*\}) from 'lightcone';/, 'const $1 = library;');
    const run = new Function('library', 'console', `return (async () => {\n${body}\n})()`);
    await run(library, { log: (...values: unknown[]) => printed.push(...values) });
    expect(printed).not.toEqual([]);
    expect(printed).not.toContain(undefined);
  },
  60_000,
);
