/** Limits of a test. Settings beyond them are refused, and a run that exceeds one is undecided. */

/** Every event of a trace has a vector clock with one entry for each process. */
export const MAX_NODES = 50;
export const MAX_CLIENTS = 100;
/** In seconds. */
export const MAX_TIME_LIMIT = 600;
/** In ms. */
export const MAX_LATENCY = 60_000;
/** A longer load is cut short. An operation takes at least seven of the kernel's 2,000,000 events. */
export const MAX_OPERATIONS = 200_000;
/** Time limit divided by the nemesis interval. */
export const MAX_NEMESIS_STEPS = 200;
/** A step of the nemesis can take one fault for each node. */
export const MAX_FAULTS = MAX_NEMESIS_STEPS * MAX_NODES;
/** In µs: the longest load, with room for setup and final reads. */
export const MAX_DURATION = 1_000_000_000;
/** Bounds the work on the virtual clock that leaves no event. It allows 50 nodes a 1 ms ticker for 100 s. */
export const MAX_WAKE_UPS = 5_000_000;

/** Shallow enough for plain recursion. */
export const MAX_DEPTH = 200;
export const MAX_LINE_CHARACTERS = 8_000_000;
/** Characters of long messages between servers that a tape keeps whole. Later ones are abridged. */
export const WHOLE_BODY_CHARACTERS = 16_000_000;
/** Characters of the messages on a tape, and of those in flight. */
export const MAX_KEPT_CHARACTERS = 100_000_000;
/** Of an unpacked tape. It has each answer twice: as a message and as a result. */
export const MAX_TAPE_BYTES = 400_000_000;
/** Lists and objects on a tape. Each takes two bytes in the file, but dozens in memory. */
export const MAX_TAPE_CONTAINERS = 20_000_000;
/** Characters of standard error on a tape, shared equally among the nodes. */
export const MAX_LOG_CHARACTERS = 8_000_000;

export function isTooDeep(value: unknown, levels: number = MAX_DEPTH): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (levels === 0) return true;
  for (const part of Array.isArray(value) ? value : Object.values(value)) if (isTooDeep(part, levels - 1)) return true;
  return false;
}
