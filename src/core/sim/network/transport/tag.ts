/**
 * Simulated message authentication codes: 64-bit FNV-1a over the sender's key and the message. Keys derive from the
 * seed. A process can only use its own key, so a forged message has the wrong tag. This is not cryptography: simulated
 * processes never guess keys.
 */

import type { Json, ProcessId } from '../../../model/scenario.ts';
import { Fnv64 } from '../../../model/trace/fnv.ts';

export interface Tagged {
  readonly to: ProcessId;
  readonly epoch: number;
  /** The message's number on its link. Including it prevents replay under another number. */
  readonly number: number;
  readonly type: string;
  readonly payload: Json;
}

export function tagOf(seed: number, signer: ProcessId, { to, epoch, number, type, payload }: Tagged): string {
  const code = new Fnv64();
  code.add(`${seed}/${signer}-${to}/key/`);
  code.add(asciiOf(JSON.stringify([epoch, number, type, payload])));
  return code.digest();
}

/** Escapes non-ASCII characters, because `Fnv64` hashes one byte per character. */
function asciiOf(text: string): string {
  return text.replace(/[^\x20-\x7e]/g, (character) => `\\u${character.charCodeAt(0).toString(16)}`);
}
