/** Expands a workload into client requests in time order. Lazy, because a workload can have 100,000 operations. */

import { assert, present } from '../../base/assert.ts';
import type { ProcessId, Request, Scenario, TrueTime } from '../../model/scenario.ts';
import { drawExponential } from '../randomness.ts';

/** One client request, with its value filled in. */
export interface ClientRequest extends Omit<Request, 'when'> {
  readonly at: TrueTime;
}

/** What a request asks of its client. */
type RequestedOperation = Omit<Request, 'when' | 'client'>;

const NEVER = Number.POSITIVE_INFINITY;
/** A time after the end of any run that still fits in an Int32Array, µs. */
export const NOT_AGAIN = 2 ** 31 - 1;

export class Requests {
  /** Three numbers per generated request: its time, its workload entry, and the number it writes (or 0). */
  private readonly generated: number[] = [];
  private readonly workload: readonly Request[];
  /** By workload entry. */
  private readonly operations: readonly RequestedOperation[];
  private readonly duration: TrueTime;
  /**
   * The next request time of each workload entry. An Int32Array, because V8 boxes numbers read from a Float64Array, and
   * would then box the time field of every message.
   */
  private readonly next: Int32Array;
  /** Workload entries as a binary heap: earliest first, ties in scenario order. */
  private readonly heap: number[];
  /** The last number written by each client. */
  private readonly numbers = new Map<ProcessId, number>();
  private isComplete = false;
  /** Of random arrivals; undefined if they are fixed. */
  readonly seed: number | undefined;
  /** The draw address of each workload entry's arrivals. */
  private readonly addresses: readonly string[];

  constructor({ workload, duration }: Pick<Scenario, 'workload' | 'duration'>, seed?: number) {
    this.seed = seed;
    this.addresses = seed === undefined ? [] : addressesOf(workload);
    this.workload = workload;
    this.operations = workload.map(({ when: _, client: __, staged: ___, op, key, ...rest }) => ({ op, key, ...rest }));
    this.duration = duration;
    this.next = Int32Array.from(workload, ({ when }, entry) => {
      if ('at' in when) return this.within(when.at, when);
      // Random streams that begin together must not collide in every run.
      return this.within(when.from + (seed === undefined ? 0 : this.intervalAfter(entry, -1, when.every)), when);
    });
    this.heap = [...workload.keys()].sort((a, b) => this.compare(a, b));
  }

  /** undefined past the last request. */
  get(index: number): ClientRequest | undefined {
    const at = this.at(index);
    return at === NEVER ? undefined : { at, client: this.client(index), ...this.operation(index) };
  }

  client(index: number): ProcessId {
    return present(this.workload[this.entryOf(index)], 'workload entry').client;
  }

  operation(index: number): RequestedOperation {
    const operation = present(this.operations[this.entryOf(index)], 'workload entry');
    const number = this.generated[3 * index + 2];
    return number === 0 ? operation : Object.assign({}, operation, { value: String(number) });
  }

  private entryOf(index: number): number {
    assert(this.at(index) < NEVER, 'the request exists');
    return present(this.generated[3 * index + 1], 'request');
  }

  /** The time of a request; Infinity past the last one. */
  at(index: number): number {
    while (3 * index >= this.generated.length) {
      if (this.isComplete) return NEVER;
      this.generateNext();
    }
    return this.generated[3 * index] as number;
  }

  /** Generates the earliest pending request and restores the heap. */
  private generateNext(): void {
    const { next, heap } = this;
    const earliest = heap[0] ?? -1;
    const at = next[earliest] ?? NOT_AGAIN;
    const request = this.workload[earliest];
    if (request === undefined || at === NOT_AGAIN) {
      this.isComplete = true;
      return;
    }
    const { when } = request;
    this.generated.push(at, earliest, this.numberFor(request));
    next[earliest] = 'at' in when ? NOT_AGAIN : this.within(at + this.intervalAfter(earliest, at, when.every), when);
    let slot = 0;
    for (let child = 1; child < heap.length; child = 2 * slot + 1) {
      if (child + 1 < heap.length && this.compare(heap[child + 1] as number, heap[child] as number) < 0) child += 1;
      if (this.compare(earliest, heap[child] as number) < 0) break;
      heap[slot] = heap[child] as number;
      slot = child;
    }
    heap[slot] = earliest;
  }

  private intervalAfter(entry: number, at: TrueTime, every: number): number {
    return this.seed === undefined ? every : drawExponential(this.seed, `${this.addresses[entry]}/${at}`, every);
  }

  private compare(one: number, other: number): number {
    return (this.next[one] as number) - (this.next[other] as number) || one - other;
  }

  /** A write or append without a value writes its client's next number. */
  private numberFor({ client, op, value }: Request): number {
    if (value !== undefined || (op !== 'write' && op !== 'append')) return 0;
    const number = (this.numbers.get(client) ?? 0) + 1;
    this.numbers.set(client, number);
    return number;
  }

  private within(at: TrueTime, when: Request['when']): number {
    return at <= ('at' in when ? this.duration : Math.min(when.until, this.duration)) ? at : NOT_AGAIN;
  }
}

/** An entry is not known by its index, so that adding another one leaves its arrivals alone. */
function addressesOf(workload: readonly Request[]): readonly string[] {
  const counts = new Map<string, number>();
  return workload.map(({ client, op, key, when }) => {
    const name = 'at' in when ? '' : `${client}/${op}/${key}/${when.from}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${name}/${counts.get(name)}`;
  });
}
