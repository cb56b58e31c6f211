/** Rows of integers of any length, in large blocks. */

/** Integers in one block at most; no row lies in two. */
const BLOCK = 1 << 20;
const FIRST_ROOM = 1 << 10;

export class Rows {
  length = 0;
  private blocks: Int32Array[] = [];
  /** Integers written to the last block. */
  private filled = 0;
  /** Of the last block. They begin small, as most levels of a search are: each large one brings on a collection of garbage. */
  private room = 0;
  /** By row: where it begins, and its length. */
  private places = new Float64Array(FIRST_ROOM);
  private sizes = new Int32Array(FIRST_ROOM);

  push(row: Int32Array, size: number): void {
    if (this.filled + size > this.room || this.blocks.length === 0) {
      this.room = Math.min(Math.max(2 * this.room, FIRST_ROOM, size), BLOCK);
      this.blocks.push(new Int32Array(this.room));
      this.filled = 0;
    }
    if (this.length === this.places.length) this.grow();
    const block = this.blocks[this.blocks.length - 1] as Int32Array;
    for (let index = 0; index < size; index += 1) block[this.filled + index] = row[index] as number;
    this.places[this.length] = (this.blocks.length - 1) * BLOCK + this.filled;
    this.sizes[this.length] = size;
    this.filled += size;
    this.length += 1;
  }

  get(index: number): Int32Array {
    const place = this.places[index] as number;
    const from = place % BLOCK;
    return (this.blocks[Math.floor(place / BLOCK)] as Int32Array).subarray(from, from + (this.sizes[index] as number));
  }

  sizeOf(index: number): number {
    return this.sizes[index] as number;
  }

  /** Forgets the end of a row. */
  cut(index: number, size: number): void {
    this.sizes[index] = size;
  }

  private grow(): void {
    const places = new Float64Array(2 * this.length);
    const sizes = new Int32Array(2 * this.length);
    places.set(this.places);
    sizes.set(this.sizes);
    this.places = places;
    this.sizes = sizes;
  }
}

/** A list of integers that grows. */
export class Integers {
  length = 0;
  private values = new Int32Array(FIRST_ROOM);

  push(value: number): void {
    if (this.length === this.values.length) this.grow(1);
    this.values[this.length++] = value;
  }

  add(values: Int32Array): void {
    if (this.length + values.length > this.values.length) this.grow(values.length);
    for (let index = 0; index < values.length; index += 1) this.values[this.length + index] = values[index] as number;
    this.length += values.length;
  }

  /** A copy that can be sent away. */
  all(): Int32Array<ArrayBuffer> {
    return this.values.slice(0, this.length);
  }

  private grow(by: number): void {
    const values = new Int32Array(2 * (this.length + by));
    values.set(this.values);
    this.values = values;
  }
}
