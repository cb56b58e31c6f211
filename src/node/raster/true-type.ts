/** Reads the tables of a TrueType file. Offsets are those of the OpenType specification. */
import { present } from '../../core/base/assert.ts';

/** It looks only at the Basic Multilingual Plane: the `cmap` subtable of format 4. */
export function hasGlyph(font: Buffer, character: string): boolean {
  const code = character.codePointAt(0) ?? 0;
  const word = (at: number): number => font.readUInt16BE(at);
  const cmap = font.readUInt32BE(recordOf(font, 'cmap') + 8);
  const subtables = offsets(cmap + 4, word(cmap + 2), 8).map((at) => cmap + font.readUInt32BE(at + 4));
  const table = present(
    subtables.find((at) => word(at) === 4),
    'character map of format 4',
  );
  // Four arrays of this size follow: the segments' ends, starts, deltas, and offsets into a list of glyphs.
  const size = word(table + 6);
  const end = offsets(table + 14, size / 2, 2).find((at) => word(at) >= code);
  if (end === undefined) return false;
  const start = end + size + 2;
  if (word(start) > code) return false;
  const list = start + 2 * size;
  if (word(list) === 0) return (code + word(start + size)) % 0x10000 !== 0;
  return word(list + word(list) + 2 * (code - word(start))) !== 0;
}

/** Hides the table of substitutions, because resvg ignores `font-variant-ligatures` and would join `<=` or `->`. */
export function withoutLigatures(font: Buffer): Buffer {
  const copy = Buffer.from(font);
  // The tags must stay in alphabetical order.
  copy.write('GSUX', recordOf(font, 'GSUB'), 'latin1');
  return copy;
}

function recordOf(font: Buffer, tag: string): number {
  const records = offsets(12, font.readUInt16BE(4), 16);
  return present(
    records.find((at) => font.toString('latin1', at, at + 4) === tag),
    `table ${tag}`,
  );
}

function offsets(first: number, count: number, step: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => first + index * step);
}
