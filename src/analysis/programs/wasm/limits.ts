/** Limits on an untrusted module. All are counted, not timed, so a program is stopped at the same point everywhere. */

export const MIB = 2 ** 20;

/** A usual solution has 3 to 10 MiB. */
export const MAX_MODULE_BYTES = 64 * MIB;
/** Go has one table entry for each function. Every node has its own table, outside its memory. */
export const MAX_TABLE_ENTRIES = 200_000;

/** A usual node takes 4 to 20 MiB. */
export const MAX_NODE_BYTES = 256 * MIB;
/** For all nodes together. It is checked after each step, so one node's memory may come on top. */
export const MAX_CLUSTER_BYTES = 1024 * MIB;

/** A call or a jump costs one unit of fuel. This is a few seconds of computing, and fits a signed 32-bit global. */
export const STEP_FUEL = 500_000_000;
/** For all steps of all nodes: several minutes of computing. */
export const RUN_FUEL = 200 * STEP_FUEL;

/** What a node may write to standard output, or to standard error, without waiting in between. */
export const MAX_STEP_OUTPUT_BYTES = 16 * MIB;
export const MAX_STEP_OUTPUT_LINES = 100_000;

/** For the names of a run, and for the open files of a node. */
export const MAX_FILES = 1024;
export const MAX_PATH_BYTES = 1024;
