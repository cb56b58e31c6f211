/** Three ways to stamp versions so that replicas can tell an overwritten one from a concurrent one. */
import { type ProcessId, type RuleChanges, rulesOver } from '../../toolkit.ts';
import type { KeyState, Put, SchemeId, Version } from './messages.ts';
import { dominates, isBelow, join, type Vector, withEntry } from './vectors.ts';

/** A write as a replica carries it out. */
export interface Write extends Pick<Put, 'id' | 'value'> {
  /** The client's requests so far: its own entry where clients have entries. */
  readonly count: number;
  readonly context: Vector;
  readonly client: ProcessId;
  readonly replica: ProcessId;
}

export interface Scheme {
  readonly id: SchemeId;
  put(state: KeyState, write: Write, rules: RuleChanges): KeyState;
  /** Of two replicas' states: what neither knows to be overwritten. */
  merge(mine: KeyState, theirs: KeyState, rules: RuleChanges): KeyState;
  /** What one who has read all siblings knows. */
  context(state: KeyState): Vector;
}

export const nothing: KeyState = { versions: [], vector: {} };

const rule = rulesOver((rules: RuleChanges) => rules, {
  dot: ['number', 'the counter in the dot of the older value'],
  seen: ['number', 'the counter that the writer had seen of the dot’s replica'],
  highest: ['number', 'the highest counter of this replica in its stored values'],
});

export const usesContext = rule('uses-context', {
  says: 'The replica uses the write’s context: the vector of all that its writer had read.',
  source: 'Almeida et al. 2014',
  is: 'true',
});

export const nextDot = rule('next-dot', {
  says: 'The write’s dot is this replica’s name with a counter that is new for the key.',
  source: 'Preguiça et al. 2010',
  facts: ['highest', 'seen'],
  gives: 'number',
  is: 'max(highest, seen) + 1',
});

export const replaces = rule('replaces', {
  says: 'A value is replaced if a later writer had seen its dot.',
  source: 'Preguiça et al. 2010; Almeida et al. 2014',
  facts: ['seen', 'dot'],
  is: 'seen >= dot',
});

/**
 * Dotted version vectors: the dot names the write itself, the vector what its writer had read, and the two are kept
 * apart (Preguiça et al. 2010; Almeida et al. 2014). So a write that did not know of another one of the same replica
 * does not cover it.
 */
const dotted: Scheme = {
  id: 'dotted',
  put({ versions, vector }, write, rules) {
    const { id, value, context, replica } = write;
    const fresh: Version = { id, value, dot: { at: replica, count: next(versions, write, rules) }, knows: context };
    return { versions: [...uncovered(versions, context, rules), fresh], vector };
  },
  merge(mine, theirs, rules) {
    const left = (one: KeyState, other: KeyState) =>
      uncovered(one.versions, join(...other.versions.map(({ knows }) => knows)), rules);
    return { versions: united([...left(mine, theirs), ...left(theirs, mine)]), vector: {} };
  },
  context: ({ versions }) =>
    join(...versions.map(({ dot, knows }) => (dot === null ? knows : withEntry(knows, dot.at, dot.count)))),
};

/** The dot goes into the vector, which then claims all earlier writes of the replica as well. */
const undotted = plainVectors('dotted', (write, versions, rules) =>
  withEntry(write.context, write.replica, next(versions, write, rules)),
);

/** An entry for each client, which counts its own writes: as long as there are clients. */
const client = plainVectors('client', (write) => withEntry(write.context, write.client, write.count));

/**
 * One version vector a key with an entry for each replica, as Riak had before dots: a write whose context lags behind
 * it joins the siblings, and nobody can tell which of them it had read.
 */
const server: Scheme = {
  id: 'server',
  put({ versions, vector }, { id, value, context, replica }) {
    const fresh: Version = { id, value, dot: null, knows: {} };
    const knew = join(vector, context);
    const count = (knew[replica] ?? 0) + 1;
    return {
      versions: dominates(context, vector) ? [fresh] : [...versions, fresh],
      vector: withEntry(knew, replica, count),
    };
  },
  merge(mine, theirs) {
    if (dominates(mine.vector, theirs.vector)) return mine;
    if (dominates(theirs.vector, mine.vector)) return theirs;
    return {
      versions: united([...mine.versions, ...theirs.versions]),
      vector: join(mine.vector, theirs.vector),
    };
  },
  context: ({ vector }) => vector,
};

/** Each value has a version vector, and a greater vector replaces a smaller one. */
function plainVectors(
  scheme: SchemeId,
  vectorOf: (write: Write, versions: readonly Version[], rules: RuleChanges) => Vector,
): Scheme {
  const unbeaten = (versions: readonly Version[], others: readonly Version[]) =>
    versions.filter(({ knows }) => !others.some((other) => isBelow(knows, other.knows)));
  return {
    id: scheme,
    put({ versions, vector }, write, rules) {
      const fresh: Version = { id: write.id, value: write.value, dot: null, knows: vectorOf(write, versions, rules) };
      return { versions: [...unbeaten(versions, [fresh]), fresh], vector };
    },
    merge: ({ versions: mine }, { versions: theirs }) => ({
      versions: united([...unbeaten(mine, theirs), ...unbeaten(theirs, mine)]),
      vector: {},
    }),
    context: ({ versions }) => join(...versions.map(({ knows }) => knows)),
  };
}

function next(versions: readonly Version[], { context, replica }: Write, rules: RuleChanges): number {
  const given = versions.map(({ dot, knows }) => Math.max(dot?.at === replica ? dot.count : 0, knows[replica] ?? 0));
  return Math.max(1, nextDot(rules, { highest: Math.max(0, ...given), seen: context[replica] ?? 0 }));
}

function uncovered(versions: readonly Version[], context: Vector, rules: RuleChanges): readonly Version[] {
  return versions.filter(({ dot }) => dot === null || !replaces(rules, { seen: context[dot.at] ?? 0, dot: dot.count }));
}

/** Each once, in the order of their ids. */
function united(versions: readonly Version[]): readonly Version[] {
  return [...new Map(versions.map((version) => [version.id, version])).values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

export const vectorPerValue = rule('vector-per-value', {
  says: 'Each value has its own vector, which its siblings do not share.',
  source: 'Almeida et al. 2014',
  is: 'true',
});

export const countsByReplica = rule('counts-by-replica', {
  says: 'That vector has a counter for each replica, so it does not grow with the number of clients.',
  source: 'Preguiça et al. 2010',
  is: 'true',
});

export const keepsDot = rule('keeps-dot', {
  says: 'The dot stays apart from the vector, so the vector covers no write that the writer had not seen.',
  source: 'Preguiça et al. 2010; Almeida et al. 2014',
  is: 'true',
});

/** Those that a run keeps, the one that answers clients first. */
export function schemesFor(stamps: string, rules: RuleChanges): readonly Scheme[] {
  const dots = keepsDot(rules) ? dotted : undotted;
  const perValue = countsByReplica(rules) ? dots : client;
  const first = vectorPerValue(rules) ? perValue : server;
  return stamps === 'all' ? [...new Set([first, dots, server, client])] : [first];
}
