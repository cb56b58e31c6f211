/** The isolation levels, by Elle's names, and what each forbids. */

/**
 * Cycles of write-write dependencies; of those and write-read ones; without two read-write dependencies in a row
 * (Cerone and Gotsman, "Analysing Snapshot Isolation"); or of any kind.
 */
export type Cycles = 'writes' | 'flow' | 'nonadjacent' | 'any';
/** Which order, besides that of the data, counts as a dependency. */
export type Order = 'none' | 'process' | 'real-time';

export interface Rule {
  readonly cycles: Cycles;
  readonly order: Order;
}

/** No level comes before one that it implies. */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
  'strong-snapshot-isolation',
  'strict-serializable',
] as const;
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

export const RULES: Readonly<Record<IsolationLevel, Rule>> = {
  'read-uncommitted': { cycles: 'writes', order: 'none' },
  'read-committed': { cycles: 'flow', order: 'none' },
  'snapshot-isolation': { cycles: 'nonadjacent', order: 'none' },
  // Adya's differs from serializable only in reads by predicate, which these histories do not have.
  'repeatable-read': { cycles: 'any', order: 'none' },
  serializable: { cycles: 'any', order: 'none' },
  'strong-session-snapshot-isolation': { cycles: 'nonadjacent', order: 'process' },
  'strong-session-serializable': { cycles: 'any', order: 'process' },
  'strong-snapshot-isolation': { cycles: 'nonadjacent', order: 'real-time' },
  'strict-serializable': { cycles: 'any', order: 'real-time' },
};

const CYCLES: readonly Cycles[] = ['writes', 'flow', 'nonadjacent', 'any'];
const ORDERS: readonly Order[] = ['none', 'process', 'real-time'];

function implies(stronger: Rule, weaker: Rule): boolean {
  return (
    CYCLES.indexOf(stronger.cycles) >= CYCLES.indexOf(weaker.cycles) &&
    ORDERS.indexOf(stronger.order) >= ORDERS.indexOf(weaker.order)
  );
}

/** The level and all that imply it. */
export function levelsFrom(level: IsolationLevel): readonly IsolationLevel[] {
  return ISOLATION_LEVELS.filter((other) => implies(RULES[other], RULES[level]));
}

/** The level and all that it implies, weakest first. */
export function levelsUpTo(level: IsolationLevel): readonly IsolationLevel[] {
  return ISOLATION_LEVELS.filter((other) => implies(RULES[level], RULES[other]));
}

export function isIsolationLevel(name: string): name is IsolationLevel {
  return Object.hasOwn(RULES, name);
}
