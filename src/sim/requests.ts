/** Clients' requests in order of time, each made when it is first asked for: a workload may come to 100,000. */
import type { OperationKind, ProcessId, Request, Scenario, TrueTime } from './scenario.ts';

/** One request of one client, its value decided. */
export interface Ask {
  readonly at: TrueTime;
  readonly client: ProcessId;
  readonly op: OperationKind;
  readonly key: string;
  readonly value?: string;
  readonly expected?: string | null;
}

const NEVER = Number.POSITIVE_INFINITY;
/** Later than any run ends, µs. */
const NOT_AGAIN = 2 ** 31 - 1;

export class Requests {
  private readonly made: Ask[] = [];
  private readonly workload: readonly Request[];
  private readonly duration: TrueTime;
  /** By entry of the workload: when it asks next. Integers: see `Shelf` for what floats would do to every message. */
  private readonly next: Int32Array;
  /** Entries that ask again, soonest first; ties in the order of the scenario. */
  private readonly order: number[];
  /** How many values each client was given. */
  private readonly numbers = new Map<ProcessId, number>();
  /** All are made. */
  private whole = false;

  constructor({ workload, duration }: Pick<Scenario, 'workload' | 'duration'>) {
    this.workload = workload;
    this.duration = duration;
    this.next = Int32Array.from(workload, ({ when }) => this.within('at' in when ? when.at : when.from, when));
    // The sort is stable.
    this.order = [...workload.keys()].sort((a, b) => (this.next[a] as number) - (this.next[b] as number));
  }

  /** undefined beyond the last one. */
  get(index: number): Ask | undefined {
    while (index >= this.made.length && !this.whole) this.makeNext();
    return this.made[index];
  }

  /** When it is due; Infinity beyond the last one. */
  at(index: number): number {
    if (index >= this.made.length && this.whole) return NEVER;
    return this.get(index)?.at ?? NEVER;
  }

  /** The soonest of all entries, ties in the order of the scenario. */
  private makeNext(): void {
    const { next } = this;
    const soonest = this.order.shift() ?? -1;
    const at = next[soonest] ?? NOT_AGAIN;
    const request = this.workload[soonest];
    if (request === undefined || at === NOT_AGAIN) {
      this.whole = true;
      return;
    }
    const { when, client, op, key, ...rest } = request;
    this.made.push({ at, client, op, key, ...rest, ...this.valueFor(request) });
    if ('at' in when) return;
    const again = this.within(at + when.every, when);
    next[soonest] = again;
    // Mostly whoever has just asked is the last to ask again.
    const before = (entry: number) =>
      (next[entry] as number) < again || ((next[entry] as number) === again && entry < soonest);
    this.order.splice(this.order.findLastIndex(before) + 1, 0, soonest);
  }

  /** A write that names no value writes its client's next number. */
  private valueFor({ client, op, value }: Request): { readonly value?: string } {
    if (value !== undefined || (op !== 'write' && op !== 'append')) return {};
    const number = (this.numbers.get(client) ?? 0) + 1;
    this.numbers.set(client, number);
    return { value: String(number) };
  }

  private within(at: TrueTime, when: Request['when']): number {
    return at <= ('at' in when ? this.duration : Math.min(when.until, this.duration)) ? at : NOT_AGAIN;
  }
}
