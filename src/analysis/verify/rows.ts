/** Compact storage for many variable-length rows of integers. */
import { doubled } from './fingerprints.ts';

/** Maximum integers per block. A row never spans two blocks. */
const BLOCK = 1 << 20;
const INITIAL_CAPACITY = 1 << 10;

export class Rows {
  length = 0;
  private blocks: Int32Array[] = [];
  /** Integers written to the last block. */
  private filled = 0;
  /**
   * Capacity of the last block. Blocks start small, because most levels are small and a large allocation triggers
   * garbage collection.
   */
  private capacity = 0;
  /** The offset and length of each row. */
  private offsets = new Float64Array(INITIAL_CAPACITY);
  private sizes = new Int32Array(INITIAL_CAPACITY);

  push(row: Int32Array, size: number): void {
    if (this.filled + size > this.capacity || this.blocks.length === 0) {
      this.capacity = Math.min(Math.max(2 * this.capacity, INITIAL_CAPACITY, size), BLOCK);
      this.blocks.push(new Int32Array(this.capacity));
      this.filled = 0;
    }
    if (this.length === this.offsets.length) this.grow();
    const block = this.blocks[this.blocks.length - 1] as Int32Array;
    for (let index = 0; index < size; index += 1) block[this.filled + index] = row[index] as number;
    this.offsets[this.length] = (this.blocks.length - 1) * BLOCK + this.filled;
    this.sizes[this.length] = size;
    this.filled += size;
    this.length += 1;
  }

  get(index: number): Int32Array {
    const offset = this.offsets[index] as number;
    const from = offset % BLOCK;
    return (this.blocks[Math.floor(offset / BLOCK)] as Int32Array).subarray(from, from + (this.sizes[index] as number));
  }

  sizeOf(index: number): number {
    return this.sizes[index] as number;
  }

  truncate(index: number, size: number): void {
    this.sizes[index] = size;
  }

  private grow(): void {
    const offsets = new Float64Array(2 * this.length);
    offsets.set(this.offsets);
    this.offsets = offsets;
    this.sizes = doubled(this.sizes);
  }
}

/** A growable list of integers. */
export class IntList {
  length = 0;
  private values = new Int32Array(INITIAL_CAPACITY);

  push(value: number): void {
    if (this.length === this.values.length) this.grow(1);
    this.values[this.length++] = value;
  }

  add(values: Int32Array): void {
    if (this.length + values.length > this.values.length) this.grow(values.length);
    for (let index = 0; index < values.length; index += 1) this.values[this.length + index] = values[index] as number;
    this.length += values.length;
  }

  /** A copy that can be transferred to a worker. */
  all(): Int32Array<ArrayBuffer> {
    return this.values.slice(0, this.length);
  }

  private grow(by: number): void {
    const values = new Int32Array(2 * (this.length + by));
    values.set(this.values);
    this.values = values;
  }
}
