/** Code as it travels in links: UTF-8, deflated, in the alphabet of base64url. */
import { deflateSync, strToU8 } from 'fflate';

/** The same characters in every engine: the compressor is JavaScript, not the browser's. */
export function packCode(code: string): string {
  return deflateSync(strToU8(code), { level: 9 }).toBase64({ alphabet: 'base64url', omitPadding: true });
}
