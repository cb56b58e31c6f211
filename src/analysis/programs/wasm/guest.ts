/** What all system calls share: the program's memory, error numbers, and ways to stop it. */
import type { Ending } from '../program.ts';
import type { Exports } from './engine.ts';
import { STEP_FUEL } from './limits.ts';

export const ERRNO = {
  ok: 0,
  again: 6,
  badFile: 8,
  exists: 20,
  tooManyFiles: 33,
  noEntry: 44,
  unsupported: 52,
} as const;

/** Thrown through the program, to end it. */
export class Stop {
  readonly ending: Ending;

  constructor(kind: Ending['kind'], detail: string) {
    this.ending = { kind, detail };
  }
}

export const ENDLESS_LOOP = new Stop(
  'loop',
  'kept computing without waiting for a message or a timer, as in an endless loop',
);

/** Fuel for each access to memory. Every system call costs as much again. */
const ACCESS_FUEL = 20;

/** Accesses out of range throw. */
export class Guest {
  memory: Exports['memory'] = { buffer: new ArrayBuffer(0) };
  /** Fuel that system calls have used in this step. */
  used = 0;
  private cached = new DataView(this.memory.buffer);

  charge(bytes = 0): void {
    this.used += ACCESS_FUEL + (bytes >>> 0);
    if (this.used > STEP_FUEL) throw ENDLESS_LOOP;
  }

  view(): DataView {
    this.charge();
    const { buffer } = this.memory;
    if (this.cached.buffer !== buffer) this.cached = new DataView(buffer);
    return this.cached;
  }

  bytes(at: number, length: number): Uint8Array {
    this.charge(length);
    return new Uint8Array(this.memory.buffer, at, length);
  }

  /** The first buffer in a list of `iovec`. Go passes only one, and a partial read or write is always allowed. */
  buffer(list: number): Uint8Array {
    const view = this.view();
    return this.bytes(view.getUint32(list, true), view.getUint32(list + 4, true));
  }

  /** Stores a call's 32-bit result, and reports success. */
  answer(at: number, value: number): number {
    this.view().setUint32(at, value, true);
    return ERRNO.ok;
  }
}
