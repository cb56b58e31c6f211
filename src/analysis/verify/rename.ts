/** Replaces process names throughout a value, for symmetry reduction. */
import { present } from '../../core/base/assert.ts';
import { PersistentMap } from '../../core/base/persistent-map.ts';
import { PersistentVector } from '../../core/base/persistent-vector.ts';
import { Queue } from '../../core/base/queue.ts';
import type { ProcessId } from '../../core/model/scenario.ts';

export class Renaming {
  private readonly names: ReadonlyMap<ProcessId, ProcessId>;
  /** Position of each process in the scenario. */
  private readonly lanes: ReadonlyMap<ProcessId, number>;
  private readonly cache = new WeakMap<object, object>();

  constructor(names: ReadonlyMap<ProcessId, ProcessId>, lanes: readonly ProcessId[]) {
    this.names = names;
    this.lanes = new Map(lanes.map((id, lane) => [id, lane]));
  }

  of<Value>(value: Value): Value {
    return this.any(value) as Value; // renaming preserves the shape
  }

  private any(value: unknown): unknown {
    if (typeof value === 'string') return this.text(value);
    if (typeof value !== 'object' || value === null) return value;
    const cached = this.cache.get(value);
    if (cached !== undefined) return cached;
    const renamed = this.object(value);
    this.cache.set(value, renamed);
    return renamed;
  }

  /** Also replaces names inside a string, such as `A1/3`. */
  private text(text: string): string {
    return text.replace(/[A-Za-z][A-Za-z0-9]*/g, (word) => this.names.get(word) ?? word);
  }

  private object(value: object): object {
    if (Array.isArray(value)) return this.list(value);
    if (value instanceof PersistentVector) return PersistentVector.of(value.slice(0).map((one) => this.any(one)));
    if (value instanceof PersistentMap)
      return value
        .entries()
        .reduce((map, [key, one]) => map.set(this.text(key), this.any(one)), PersistentMap.empty<unknown>());
    if (value instanceof Queue) return Queue.of([...value].map((one) => this.any(one)));
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [this.text(key), this.any(one)]));
  }

  /** A list of processes in scenario order represents a set, so it is sorted again after renaming. */
  private list(values: readonly unknown[]): readonly unknown[] {
    const renamed = values.map((one) => this.any(one));
    const inOrder = values.every((one, index) => {
      const lane = this.laneOf(one);
      return lane !== undefined && (index === 0 || lane > (this.laneOf(values[index - 1]) ?? lane));
    });
    return inOrder
      ? renamed.sort((a, b) => present(this.laneOf(a), 'lane') - present(this.laneOf(b), 'lane'))
      : renamed;
  }

  private laneOf(value: unknown): number | undefined {
    return typeof value === 'string' ? this.lanes.get(value) : undefined;
  }
}
