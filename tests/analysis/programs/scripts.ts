/** Small shell programs for tests in real time. They start much faster than Node. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

export const INIT_OK = '{"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';
export const ANSWER_INIT = `read -r line; echo '${INIT_OK}'`;
/** An echo node for one client, whose answer is always "same". */
export const ANSWER_ALL = `${ANSWER_INIT}; id=1; while read -r line; do id=$((id + 1))
echo '{"src":"n0","dest":"c0","body":{"type":"echo_ok","echo":"same","in_reply_to":'$id'}}'; done`;

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'lightcone test '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

export function file(name: string, text: string, mode = 0o755): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, text, { mode });
  return path;
}

export function script(body: string): string {
  return file('node.sh', `#!/bin/sh\n${body}\n`);
}

/** A zombie is dead, although a container without an init process may never remove it. */
export function survivors(pids: readonly string[]): readonly string[] {
  return pids.filter((pid) => {
    try {
      process.kill(Number(pid), 0);
      return !existsSync('/proc/self') || !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
    } catch {
      return false;
    }
  });
}
