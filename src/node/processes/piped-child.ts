/**
 * Starts a process whose standard streams are real pipes, as under Maelstrom. Node's own are sockets, and Linux cannot
 * open a socket by a name such as /dev/stderr.
 */
import {
  type ChildProcess,
  type ChildProcessWithoutNullStreams,
  type SpawnOptionsWithoutStdio,
  spawn,
  spawnSync,
} from 'node:child_process';
import { closeSync, constants, openSync, unlinkSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';

/** Its `close` event does not wait for the streams. */
export type Child = ChildProcess & Pick<ChildProcessWithoutNullStreams, 'stdin' | 'stdout' | 'stderr'>;

/** The pipes have names in `folder` for a moment. Where that fails, the process gets sockets. */
export function spawnPiped(
  file: string,
  args: readonly string[],
  options: SpawnOptionsWithoutStdio,
  folder: string,
): Child {
  const paths = [join(folder, '.stdin'), join(folder, '.stdout'), join(folder, '.stderr')] as const;
  if (process.platform !== 'linux' || spawnSync('mkfifo', paths).status !== 0) return spawn(file, args, options);
  const [input, output, log] = [openPipe(paths[0]), openPipe(paths[1]), openPipe(paths[2])];
  const stdio = [input.reader, output.writer, log.writer];
  const streams = {
    stdin: new Socket({ fd: input.writer, readable: false }),
    stdout: new Socket({ fd: output.reader, writable: false }),
    stderr: new Socket({ fd: log.reader, writable: false }),
  };
  try {
    return Object.assign(spawn(file, args, { ...options, stdio }), streams);
  } catch (error) {
    for (const stream of Object.values(streams)) stream.destroy();
    throw error;
  } finally {
    for (const end of stdio) closeSync(end);
  }
}

function openPipe(path: string): { readonly reader: number; readonly writer: number } {
  // Opening one end waits until the other is open.
  const both = openSync(path, constants.O_RDWR);
  const ends = { reader: openSync(path, constants.O_RDONLY), writer: openSync(path, constants.O_WRONLY) };
  closeSync(both);
  unlinkSync(path);
  return ends;
}
