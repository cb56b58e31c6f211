/**
 * A link consists of `v1/`, the scenario, and the view state after `~`. A link for sharing is sealed: it starts with a
 * checksum comment and ends with `end`. Truncation removes `end` but leaves the checksum, so it can be detected.
 */

import { Fnv64 } from '../../model/trace/fnv.ts';
import { CODE_SEPARATOR } from '../text/code.ts';
import { encodeFragment } from './fragment.ts';
import { packCode } from './packing.ts';

export const END = 'end';
/** The separator line before packed code, as encoded in a link. */
export const BEFORE_CODE = `;${CODE_SEPARATOR};`;
/** Encodes the part between `v1/` and `~`. */
export function encodeScenario(settings: string, code: string | undefined, sealed: boolean): string {
  const text = code === undefined ? settings : `${settings}\n${CODE_SEPARATOR}\n${code}`;
  const seal = sealed ? `#check=${checksumOf(text)}\n` : '';
  return `${encodeFragment(seal + settings)}${code === undefined ? '' : BEFORE_CODE + packCode(code)}`;
}

/** Detects accidental damage, not forgery. */
export function checksumOf(text: string): string {
  const hash = new Fnv64();
  hash.add(encodeFragment(text));
  return hash.digest().slice(-6);
}
