/**
 * Addressed randomness: each draw is a hash of its purpose, not the next value of a stream. Cutting one link therefore
 * leaves the draws of every other message unchanged.
 */
import { ln } from '../base/elementary.ts';
import type { Range } from '../model/scenario.ts';

/**
 * An unsigned 32-bit hash of `address + suffix` under `seed`. Addresses read like paths: `S1-S2.7/delay`. The suffix is
 * a separate parameter because concatenating strings costs more than hashing them.
 */
export function hash(seed: number, address: string, suffix = ''): number {
  const state = absorb(absorb(Math.imul(seed ^ 0x9e3779b9, 0x85ebca6b), address), suffix);
  return finalize(state ^ (address.length + suffix.length));
}

function absorb(initial: number, text: string): number {
  let state = initial;
  for (let index = 0; index < text.length; index += 1) {
    state = Math.imul(state ^ text.charCodeAt(index), 0x01000193);
    state = (state << 13) | (state >>> 19);
  }
  return state;
}

/** The finalizer of MurmurHash3 (Appleby): every input bit affects every output bit. */
function finalize(state: number): number {
  let mixed = state ^ (state >>> 16);
  mixed = Math.imul(mixed, 0x85ebca6b);
  mixed ^= mixed >>> 13;
  mixed = Math.imul(mixed, 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

/** A number in [0, 1) for the draw named `address`. */
export function draw(seed: number, address: string, suffix = ''): number {
  return hash(seed, address, suffix) / 0x1_0000_0000;
}

/** An integer in `range`, both ends included. */
export function drawWithin(seed: number, address: string, [low, high]: Range, suffix = ''): number {
  return low + Math.floor(draw(seed, address, suffix) * (high - low + 1));
}

/**
 * A non-negative integer with a Pareto tail, P(x > k × scale) = 1 / (1 + k). Half of the draws are below `scale`, and
 * one in a hundred is above 99 × `scale`. It uses only multiplication and division, so every engine agrees.
 */
export function drawHeavy(seed: number, address: string, scale: number): number {
  const bits = hash(seed, address);
  return Math.floor((scale * bits) / (0x1_0000_0000 - bits));
}

/** A non-negative integer that exceeds `rare` once in a hundred draws. Its tail is Pareto's, and its mean `rare` ÷ 9. */
export function drawTail(seed: number, address: string, rare: number): number {
  return Math.floor((rare / 9) * (1 / Math.sqrt(1 - draw(seed, address)) - 1));
}

/** An exponentially distributed integer, at least 1. */
export function drawExponential(seed: number, address: string, mean: number): number {
  return Math.max(Math.round(-mean * ln(1 - draw(seed, address))), 1);
}
