import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { explain } from '../../../src/analysis/programs/mistake-text.ts';
import { settingsOf } from '../../../src/analysis/programs/settings.ts';
import { findProgram } from '../../../src/node/processes/executable.ts';
import { runExecutable } from '../../../src/node/processes/run-executable.ts';
import { ANSWER_INIT, file, INIT_OK, script, survivors } from './scripts.ts';

const SETTINGS = settingsOf({ workload: 'echo', nodeCount: 1, timeLimit: 20 });
const isLinux = process.platform === 'linux';

/** The clock almost stands still until the program logs "go", and then races. So the machine's speed does not matter. */
function run(body: string) {
  let now = 0;
  let step = 100;
  const onLog = (_: string, text: string) => {
    if (text === 'go') step = 200_000;
  };
  return runExecutable(SETTINGS, { path: script(body), args: [] }, { onLog }, () => (now += step));
}

describe('a file that cannot be started', () => {
  it.each([
    ['node.sh', '#!/bin/sh\n', 0o644, 'is not executable. Run: chmod +x'],
    ['node.rb', 'puts 1\n', 0o755, '#!/usr/bin/env ruby'],
    ['node.py', '#!/usr/bin/env python3\r\n', 0o755, 'CRLF'],
    ['node.py', '\uFEFF#!/bin/sh\n', 0o755, 'byte order mark'],
    ['node.py', '#!/usr/bin/env pithon\n', 0o755, '"pithon", which was not found'],
    ['node.py', '#!/no/python\n', 0o755, '"/no/python", which was not found'],
    ['main.rs', '#![allow(unused)]\n', 0o644, 'Compile it'],
    ['node', '', 0o755, 'is empty'],
  ])('is refused with the cause: %s with %j', (name, text, mode, cause) => {
    expect(findProgram(file(name, text, mode), [])).toEqual({ ok: false, error: expect.stringContaining(cause) });
  });

  it('is looked for on the PATH only if it has arguments, as an interpreter has', () => {
    expect(findProgram('echo', [])).toMatchObject({ error: expect.stringContaining('does not exist') });
    expect(findProgram('sh', ['/node.sh'])).toMatchObject({ value: { kind: 'executable' } });
  });
});

describe('a program in real time', { timeout: 60_000 }, () => {
  it.each([
    ['echo got here', 'not-json', 'Print debug output to standard error'],
    ["echo '{'", 'not-json', 'pretty-printed'],
    [`echo "{'src': 'n0'}"`, 'not-json', 'json.dumps'],
    [`echo '${INIT_OK}${INIT_OK}'`, 'not-json', 'Two messages'],
    [`echo '${INIT_OK.replace('c0', 'client')}'`, 'wrong-dest', '"dest" is "client"'],
    [`echo '${INIT_OK.replace('in_reply_to', 'msg_id')}'; echo go >&2`, 'no-in-reply-to', 'Copy the "msg_id"'],
    ['echo go >&2', 'no-init-ok', 'Send "init_ok"'],
    [`printf '${INIT_OK}'; echo go >&2`, 'not-flushed', 'without a newline'],
    [`echo go >&2; while read -r line; do :; done; echo '${INIT_OK}'`, 'not-flushed', 'flush=True'],
    ['echo "panic: at the top" >&2; seq 20 >&2; exit 2', 'exit', 'panic: at the top'],
    ['kill -KILL $$', 'exit', 'SIGKILL'],
    ['cat /dev/zero', 'flood', 'a line of more than'],
  ])('is told its mistake: %s', async (body, kind, words) => {
    const result = await run(`${body}; while read -r line; do :; done`);
    expect(result.mistake).toMatchObject({ kind, node: 'n0' });
    expect(Object.values(explain(result) ?? {}).join()).toContain(words);
  });

  it('is named if it stops answering', async () => {
    const result = await run(`${ANSWER_INIT}; echo go >&2; while read -r line; do :; done`);
    expect(result).toMatchObject({ mistake: undefined, judgement: { verdict: 'undecided' } });
    expect(explain(result)).toMatchObject({ sentence: expect.stringContaining('n0 answered no client'), log: ['go'] });
  });

  it.runIf(isLinux)('is ended in an endless loop, with children that left its group or ignore SIGTERM', async () => {
    const { mistake } = await run(`trap '' TERM; pwd >&2; echo $$ >&2
      for wrapper in env setsid 'timeout 100'; do $wrapper sleep 100 & echo $! >&2; done
      ${ANSWER_INIT}; echo go >&2; while :; do :; done`);
    const [folder = '', ...pids] = mistake?.log.slice(0, -1) ?? [];
    expect([mistake?.kind, pids.length, existsSync(folder)]).toEqual(['loop', 4, false]);
    await expect.poll(() => survivors(pids), { timeout: 30_000 }).toEqual([]);
  });

  it('takes its children along when it crashes', async () => {
    const { mistake } = await run('sleep 100 & echo $! >&2; exit 1');
    expect(mistake?.log).toHaveLength(1);
    await expect.poll(() => survivors(mistake?.log ?? []), { timeout: 30_000 }).toEqual([]);
  });
});

it('lets a program open its standard streams by name', async () => {
  const { tape } = await run(
    `set -e; read -r line </dev/stdin; echo '${INIT_OK}' >/dev/stdout; read -r line; echo named >/dev/stderr`,
  );
  expect(tape.log.map(({ text }) => text)).toEqual(['named']);
});
