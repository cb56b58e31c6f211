/** A name in a mark that may be too small for it. */

/** Smaller names are not read, px. */
const SMALLEST = 9;
/** Of a bold letter on average, em. */
const LETTER = 0.6;

/** As large as `width` allows, at most `size`; else without its middle, since names often differ at their ends. */
export function fitName(name: string, width: number, size: number): { readonly text: string; readonly size: number } {
  const most = Math.max(3, Math.floor(width / (SMALLEST * LETTER)));
  const text = name.length > most ? `${name.slice(0, most - 2)}…${name.slice(-1)}` : name;
  return { text, size: Math.min(size, width / (text.length * LETTER)) };
}
