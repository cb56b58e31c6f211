/** Changes what a path holds, and never what it is: links, pipes, devices, mode and owner stay. */
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';

/** Whole or not at all, wherever a new file can take the place of the old one. Throws the system's error. */
export function writeFile(path: string, content: string | Uint8Array): void {
  const old = fs.statSync(path, { throwIfNoEntry: false });
  if (old === undefined) {
    const isDanglingLink = fs.lstatSync(path, { throwIfNoEntry: false }) !== undefined;
    return isDanglingLink ? fs.writeFileSync(path, content) : replace(path, content);
  }
  if (!old.isFile() || old.nlink !== 1) return fs.writeFileSync(path, content);
  // Renaming would get around a file's write protection.
  fs.accessSync(path, fs.constants.W_OK);
  try {
    replace(fs.realpathSync.native(path), content, old);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && CANNOT_REPLACE.includes(error.code))) throw error;
    fs.writeFileSync(path, content);
  }
}

/** The folder is read-only, the owner cannot be kept, or the file is a mount point. */
const CANNOT_REPLACE: readonly unknown[] = ['EACCES', 'EROFS', 'EPERM', 'EINVAL', 'ENOTSUP', 'EBUSY'];

function replace(path: string, content: string | Uint8Array, old?: fs.Stats): void {
  const temporary = join(fs.realpathSync.native(dirname(path)), `.${crypto.randomUUID()}.part`);
  try {
    fs.writeFileSync(temporary, content, { flag: 'wx', mode: old?.mode });
    if (old !== undefined) {
      fs.chownSync(temporary, old.uid, old.gid);
      fs.chmodSync(temporary, old.mode);
    }
    fs.renameSync(temporary, path);
  } finally {
    fs.rmSync(temporary, { force: true });
  }
}
