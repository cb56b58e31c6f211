/**
 * WASI's file calls. Many programs open a log file and panic if they cannot, so files can be created anywhere, but
 * their content is dropped. A program that reads it back is stopped, because its verdict would not be true.
 */
import { decoder, type HostCall } from './engine.ts';
import { ERRNO, type Guest, Stop } from './guest.ts';
import { MAX_FILES, MAX_PATH_BYTES } from './limits.ts';
import type { OutputStream, Streams } from './streams.ts';

const TYPE = { pipe: 0, device: 2, directory: 3, regular: 4 } as const;
const STDIN = 0;
const ROOT = 3;
const SLASH = 47;
const OPEN = { create: 1, exclusive: 4, truncate: 8 } as const;
const NON_BLOCKING = 4;

interface File {
  readonly type: number;
  readonly stream?: OutputStream;
  size: number;
}

/** By path from the root. The nodes of a run share it, as they would share a machine's disk. */
export type Disk = Map<string, File>;

export function emptyDisk(): Disk {
  return new Map([
    ['.', { type: TYPE.directory, size: 0 }],
    ['tmp', { type: TYPE.directory, size: 0 }],
    ['dev/null', { type: TYPE.device, size: 0 }],
  ]);
}

export function fileCalls(guest: Guest, streams: Streams, disk: Disk): Record<string, HostCall> {
  const stderr: File = { type: TYPE.pipe, size: 0, stream: streams.stderr };
  const open = new Map<number, File>([
    [STDIN, { type: TYPE.pipe, size: 0 }],
    [1, { type: TYPE.pipe, size: 0, stream: streams.stdout }],
    [2, stderr],
    [ROOT, { type: TYPE.directory, size: 0 }],
  ]);
  return { ...descriptorCalls(guest, streams, open), ...pathCalls(guest, disk, open, stderr) };
}

function descriptorCalls(guest: Guest, { stdin }: Streams, open: Map<number, File>): Record<string, HostCall> {
  const withFile = (fd: number, use: (file: File) => number): number => {
    const file = open.get(fd);
    return file === undefined ? ERRNO.badFile : use(file);
  };
  const read: HostCall = (fd, buffers, _count, result) =>
    withFile(fd, (file) => {
      if (file.size > 0)
        throw new Stop(
          'exit',
          'read a file back, but files keep nothing on the virtual clock (run a native executable in real time instead)',
        );
      const count = fd === STDIN ? stdin.readInto(guest.buffer(buffers)) : 0;
      return count === undefined ? ERRNO.again : guest.answer(result, count);
    });
  const write: HostCall = (fd, buffers, _count, result) =>
    withFile(fd, (file) => {
      const bytes = guest.buffer(buffers);
      file.stream?.write(bytes);
      if (file.type === TYPE.regular) file.size += bytes.length;
      return guest.answer(result, bytes.length);
    });
  return {
    fd_read: read,
    fd_write: write,
    fd_pread: (fd, buffers, count, _offset, result) => read(fd, buffers, count, result),
    fd_pwrite: (fd, buffers, count, _offset, result) => write(fd, buffers, count, result),
    fd_close: (fd) => (open.delete(fd) ? ERRNO.ok : ERRNO.badFile),
    fd_sync: () => ERRNO.ok,
    fd_seek: (fd, offset, whence, result) =>
      withFile(fd, ({ size }) => {
        // A file is only written, so the current position is its end.
        guest.view().setBigInt64(result, BigInt(whence === 0 ? 0 : size) + BigInt(offset), true);
        return ERRNO.ok;
      }),
    fd_filestat_get: (fd, result) => withFile(fd, (file) => writeStatus(guest, file, result)),
    fd_filestat_set_size: (fd, size) =>
      withFile(fd, (file) => {
        if (file.type === TYPE.regular) file.size = Number(size);
        return ERRNO.ok;
      }),
    fd_fdstat_set_flags: () => ERRNO.ok,
    fd_fdstat_get: (fd, result) =>
      withFile(fd, ({ type }) => {
        // The type, the flags, and all rights.
        guest
          .bytes(result, 24)
          .fill(255)
          .set([type, 0, type === TYPE.pipe ? NON_BLOCKING : 0, 0]);
        return ERRNO.ok;
      }),
    // One directory is open from the start. Its name, "/", has one byte.
    fd_prestat_get: (fd, result) => {
      guest.answer(result, 0);
      return fd === ROOT ? guest.answer(result + 4, 1) : ERRNO.badFile;
    },
    fd_prestat_dir_name: (_fd, result) => {
      guest.view().setUint8(result, SLASH);
      return ERRNO.ok;
    },
  };
}

function pathCalls(guest: Guest, disk: Disk, open: Map<number, File>, stderr: File): Record<string, HostCall> {
  let lastFd = ROOT;
  const pathAt = (at: number, length: number): string =>
    decoder.decode(guest.bytes(at, Math.min(length, MAX_PATH_BYTES))).replace(/\/$/, '');
  const create = (path: string, type: number): number => {
    if (disk.has(path)) return ERRNO.exists;
    if (disk.size >= MAX_FILES) return ERRNO.tooManyFiles;
    disk.set(path, { type, size: 0 });
    return ERRNO.ok;
  };
  const remove: HostCall = (_fd, at, length) => (disk.delete(pathAt(at, length)) ? ERRNO.ok : ERRNO.noEntry);
  return {
    path_open: (_fd, _lookup, at, length, flags, _rights, _inherited, _fdFlags, result) => {
      if (open.size >= MAX_FILES) return ERRNO.tooManyFiles;
      const path = pathAt(at, length);
      const error = flags & OPEN.create ? create(path, TYPE.regular) : ERRNO.ok;
      if (error === ERRNO.tooManyFiles || (error === ERRNO.exists && flags & OPEN.exclusive)) return error;
      const file = path === 'dev/stderr' ? stderr : disk.get(path);
      if (file === undefined) return ERRNO.noEntry;
      if (flags & OPEN.truncate) file.size = 0;
      lastFd += 1;
      open.set(lastFd, file);
      return guest.answer(result, lastFd);
    },
    path_filestat_get: (_fd, _lookup, at, length, result) => {
      const file = disk.get(pathAt(at, length));
      return file === undefined ? ERRNO.noEntry : writeStatus(guest, file, result);
    },
    path_create_directory: (_fd, at, length) => create(pathAt(at, length), TYPE.directory),
    path_remove_directory: remove,
    path_unlink_file: remove,
    path_rename: (_fd, at, length, _newFd, newAt, newLength) => {
      const path = pathAt(at, length);
      const file = disk.get(path);
      if (file === undefined) return ERRNO.noEntry;
      disk.delete(path);
      disk.set(pathAt(newAt, newLength), file);
      return ERRNO.ok;
    },
  };
}

/** A `filestat`, of which only the type and the size are set. */
function writeStatus(guest: Guest, { type, size }: File, at: number): number {
  guest.bytes(at, 64).fill(0).set([type], 16);
  return guest.answer(at + 32, size);
}
