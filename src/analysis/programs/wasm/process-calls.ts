/** WASI's calls for arguments, environment, randomness and exit. */
import { hash } from '../../../core/sim/randomness.ts';
import { encoder, type HostCall } from './engine.ts';
import { ERRNO, type Guest, Stop } from './guest.ts';

/** Nothing of the user's environment. `os.UserHomeDir`, a usual place for log files, fails without HOME. */
const ENVIRONMENT: readonly string[] = ['HOME=/'];

export function processCalls(guest: Guest, args: readonly string[], seed: number): Record<string, HostCall> {
  let drawn = 0;
  return {
    ...listCalls(guest, 'args', ['node', ...args]),
    ...listCalls(guest, 'environ', ENVIRONMENT),
    // Go seeds math/rand, select and the order of maps from this, and crypto/rand reads it directly.
    random_get: (at, length) => {
      const bytes = guest.bytes(at, length);
      for (let index = 0; index < bytes.length; index += 1) {
        guest.charge();
        bytes[index] = hash(seed, 'random/', String(drawn++));
      }
      return ERRNO.ok;
    },
    proc_exit: (code) => {
      throw new Stop('exit', `ended with exit code ${code}`);
    },
  };
}

function listCalls(guest: Guest, name: string, texts: readonly string[]): Record<string, HostCall> {
  const items = texts.map((text) => encoder.encode(`${text}\0`));
  const total = items.reduce((sum, item) => sum + item.length, 0);
  return {
    [`${name}_sizes_get`]: (count, size) => {
      guest.answer(count, items.length);
      return guest.answer(size, total);
    },
    [`${name}_get`]: (pointers, buffer) => {
      let at = buffer;
      for (const [index, item] of items.entries()) {
        guest.answer(pointers + 4 * index, at);
        guest.bytes(at, item.length).set(item);
        at += item.length;
      }
      return ERRNO.ok;
    },
  };
}
