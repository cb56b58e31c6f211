/** Reading and writing the binary format (WebAssembly Core Specification, chapter 5). */
import { decoder, encoder } from './engine.ts';

export const SECTION = {
  custom: 0,
  type: 1,
  import: 2,
  table: 4,
  memory: 5,
  global: 6,
  export: 7,
  start: 8,
  code: 10,
} as const;
export const KIND = { function: 0, memory: 2, global: 3 } as const;
/** `\0asm`, then version 1. */
export const HEADER: readonly number[] = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];

export interface Section {
  readonly id: number;
  readonly bytes: Uint8Array;
}

export class Reader {
  readonly bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isDone(): boolean {
    return this.at >= this.bytes.length;
  }

  byte(): number {
    const byte = this.bytes[this.at++];
    if (byte === undefined) throw new RangeError('a section ends too early');
    return byte;
  }

  /** An unsigned LEB128 of up to 32 bits. Longer and signed ones are skipped correctly. */
  number(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte();
      value |= (byte & 127) << shift;
      if (byte < 128) return value >>> 0;
    }
  }

  /** Bytes that are preceded by their length. */
  sized(): Uint8Array {
    const length = this.number();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  text(): string {
    return decoder.decode(this.sized());
  }

  rest(): Uint8Array {
    return this.bytes.subarray(this.at);
  }

  /** Items that are preceded by their count. */
  list<Item>(read: (reader: Reader) => Item): Item[] {
    const items: Item[] = [];
    for (let left = this.number(); left > 0; left -= 1) items.push(read(this));
    return items;
  }
}

export class Writer {
  private buffer = new Uint8Array(256);
  length = 0;

  add(bytes: ArrayLike<number>): this {
    if (this.length + bytes.length > this.buffer.length) {
      const larger = new Uint8Array(2 * (this.length + bytes.length));
      larger.set(this.buffer);
      this.buffer = larger;
    }
    this.buffer.set(bytes, this.length);
    this.length += bytes.length;
    return this;
  }

  sized(bytes: ArrayLike<number>): this {
    return this.add(leb(bytes.length)).add(bytes);
  }

  text(text: string): this {
    return this.sized(encoder.encode(text));
  }

  /** Empties the writer. The result is valid until the next write. */
  take(): Uint8Array {
    const bytes = this.buffer.subarray(0, this.length);
    this.length = 0;
    return bytes;
  }
}

/** A non-negative number in LEB128, with the sign bit clear, so that it reads the same signed and unsigned. */
export function leb(value: number): number[] {
  return value < 64 ? [value] : [(value & 127) | 128, ...leb(value >>> 7)];
}

/** Go writes about 13. */
const MAX_SECTIONS = 100;

/** The sections after a module's header, or the subsections of its name section. */
export function readSections(bytes: Uint8Array): readonly Section[] {
  const reader = new Reader(bytes);
  const sections: Section[] = [];
  while (!reader.isDone) {
    if (sections.length === MAX_SECTIONS) throw new RangeError('it has too many sections');
    sections.push({ id: reader.byte(), bytes: reader.sized() });
  }
  return sections;
}

/** A missing section reads as an empty list. */
export function readerOf(sections: readonly Section[], id: number): Reader {
  return new Reader(sections.find((section) => section.id === id)?.bytes ?? Uint8Array.of(0));
}

export function customSection(sections: readonly Section[], name: string): Uint8Array | undefined {
  for (const { id, bytes } of sections) {
    const reader = new Reader(bytes);
    if (id === SECTION.custom && reader.text() === name) return reader.rest();
  }
  return undefined;
}
