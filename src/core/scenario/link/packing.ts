/** Code as it travels in links: UTF-8, deflated, in the alphabet of base64url. */
import { deflateSync, strToU8 } from 'fflate';

export const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

/** The same characters in every engine: the compressor is JavaScript, not the browser's. */
export function packCode(code: string): string {
  const bytes = deflateSync(strToU8(code), { level: 9 });
  let packed = '';
  for (let index = 0; index < bytes.length; index += 3) {
    const [a = 0, b = 0, c = 0] = bytes.subarray(index, index + 3);
    const bits = (a << 16) | (b << 8) | c;
    const characters = Math.min(bytes.length - index, 3) + 1;
    for (let place = 0; place < characters; place += 1) packed += ALPHABET[(bits >> (18 - 6 * place)) & 63];
  }
  return packed;
}
