/** The processor time to read generated logs without clocks, and the memory that a read log holds. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { assert } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import type { LogFile } from '../../src/interop/logs/plain/plain-log.ts';
import { readPlainLog } from '../../src/interop/logs/plain/read-plain-log.ts';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

const PROCESSES = 5;
const timeOf = (index: number) => new Date(1.9e12 + 7 * index).toISOString();

function messageOf(index: number): string {
  const term = Math.floor(index / 101);
  if (index % 101 === 0) return `becomes ${term % 2 === 0 ? 'leader' : 'follower'} in term ${term}`;
  return `got entries up to ${index} from ${index % 3 === 0 ? 'leader' : 'peer'} ${(index + 1) % PROCESSES}`;
}

const printed = (index: number) => `${timeOf(index)} raft.go:81: Server ${index % PROCESSES} ${messageOf(index)}`;
const record = (index: number) =>
  JSON.stringify({
    level: 'info',
    ts: timeOf(index),
    msg: messageOf(index),
    trace: 'x'.repeat(133),
    node: `n${index % PROCESSES}`,
  });

const figures: Record<string, number> = {};
for (const lines of [20_000, 200_000]) {
  measure(`${lines} printed lines`, filesOf(1, lines, printed));
  measure(`${lines} JSON lines of 250 bytes`, filesOf(1, lines, record));
  measure(`${lines} lines in five files`, filesOf(PROCESSES, lines, printed));
}
figures['peak of the process, with the generated logs: MB'] = process.resourceUsage().maxRSS / 1024;
console.log(JSON.stringify(figures));

function filesOf(count: number, lines: number, write: (index: number) => string): LogFile[] {
  return Array.from({ length: count }, (_, file) => ({
    path: `${file}.log`,
    text: Array.from({ length: lines / count }, (_, index) => write(index * count + file)).join('\n'),
  }));
}

function measure(name: string, files: readonly LogFile[]): void {
  const before = megabytes();
  const start = process.cpuUsage();
  const log = atOnce(readPlainLog(files));
  const { user, system } = process.cpuUsage(start);
  figures[`${name}: ms`] = (user + system) / 1000;
  figures[`${name}: MB held`] = megabytes() - before;
  assert(log.ok && log.value.executions[0]?.hosts.length === PROCESSES && files.length > 0, 'a lane for each process');
}

function megabytes(): number {
  // The engine keeps the text of the last match alive, and frees buffers one collection late.
  /./.test('.');
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 2 ** 20;
}
