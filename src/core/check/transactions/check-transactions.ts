/** Does a history of transactions keep an isolation level? After Adya's definitions and Elle's way to infer versions. */
import { count, listOf } from '../../base/words.ts';
import { BAD_READS, codeText, cycleAnomaly, keyText, readAnomaly } from './anomaly.ts';
import { knownDependencies, processOrder } from './dependencies.ts';
import { componentsOf, graphOf } from './graph.ts';
import { type IsolationLevel, levelsUpTo, RULES } from './levels.ts';
import { type GraphWith, rivalVersions } from './order-search.ts';
import { type Cycle, shortestCycle } from './shortest-cycle.ts';
import type { Anomaly, Transaction, TransactionsVerdict, VersionOrder } from './transaction.ts';
import { anomalyInOrder, type Graphs, searchedAnomaly } from './unordered-writes.ts';
import { type Versions, versionsOf } from './versions.ts';

/**
 * The anomaly is one of the weakest level that is seen to be violated, with the shortest cycle that this level forbids.
 * Without `order` it is inferred from the reads. With all of it, the time is linear and the verdict is never undecided.
 */
export function checkTransactions(
  transactions: readonly Transaction[],
  level: IsolationLevel,
  order?: VersionOrder,
): TransactionsVerdict {
  const versions = versionsOf(transactions, order, level === 'read-uncommitted');
  const graphs = graphsOf(transactions, versions);
  const known = knownAnomaly(transactions, versions, graphs, level);
  if (known !== undefined) return violated(level, known);
  const searched = searchedAnomaly(transactions, versions.keys, graphs, level);
  if (typeof searched === 'object') return violated(level, searched);
  const lack = missingEvidence(transactions);
  if (lack !== undefined) return { verdict: 'undecided', message: `Undecided: ${lack}, so the history shows nothing.` };
  const doubt = doubtOf(versions, searched === 'gave up') ?? missingOrder(transactions, level);
  if (doubt !== undefined) return { verdict: 'undecided', message: `Undecided: no anomaly was found, but ${doubt}.` };
  const committed = count(versions.committed.size, 'committed transaction');
  const title = levelText(level).replace(/^./, (letter) => letter.toUpperCase());
  return { verdict: 'holds', message: `${title}: ${committed}, and no anomaly that this level forbids.` };
}

function graphsOf(transactions: readonly Transaction[], versions: Versions): Graphs {
  const known = [...knownDependencies(versions.keys), ...processOrder(transactions, versions.committed)];
  // Most databases order versions much as their writers end, so the search for an order begins there.
  const endOf = (index: number): number => transactions[index]?.end ?? Number.MAX_SAFE_INTEGER;
  const roots = [...versions.committed].sort((a, b) => endOf(a) - endOf(b));
  return (rule) => (more) => {
    const graph = graphOf(transactions, known.concat(more), rule);
    return { graph, components: componentsOf(graph, roots) };
  };
}

/** One that needs no search for an order of versions. */
function knownAnomaly(
  transactions: readonly Transaction[],
  { badReads, keys }: Versions,
  graphs: Graphs,
  level: IsolationLevel,
): Anomaly | undefined {
  const cycleOf = ({ graph, components }: ReturnType<GraphWith>): Cycle | undefined => shortestCycle(graph, components);
  const own = graphs(RULES[level])([]);
  for (const weaker of levelsUpTo(level)) {
    for (const [code, name, weakest] of BAD_READS) {
      const bad = badReads.get(code);
      if (bad !== undefined && weakest === weaker) return readAnomaly(transactions, bad, name, weaker);
    }
    const cycle =
      own.components.cyclic.length > 0 ? cycleOf(weaker === level ? own : graphs(RULES[weaker])([])) : undefined;
    if (cycle !== undefined) {
      // Where dirty reads are allowed, a transaction of unknown outcome on the cycle may have aborted.
      const isSure = cycle.dependencies.every(({ from }) => transactions[from]?.status === 'committed');
      return cycleAnomaly(transactions, cycle, weaker === 'read-uncommitted' && !isSure ? 'read-committed' : weaker);
    }
    const rivals = weaker === 'snapshot-isolation' ? rivalVersions(keys) : undefined;
    if (rivals !== undefined) return anomalyInOrder(transactions, graphs, weaker, { contested: [rivals], implied: [] });
  }
  return undefined;
}

function missingEvidence(transactions: readonly Transaction[]): string | undefined {
  const committed = transactions.filter(({ status }) => status === 'committed');
  if (committed.length === 0) return 'no transaction is known to have committed';
  if (committed.every(({ accesses }) => accesses.length === 0)) return 'only empty transactions committed';
  const hasRead = committed.some(({ accesses }) => accesses.some(({ op }) => op !== 'write' && op !== 'append'));
  return !hasRead && transactions.some(({ hasUnansweredRead }) => hasUnansweredRead)
    ? 'no read was answered'
    : undefined;
}

function doubtOf({ ambiguous, badReads }: Versions, gaveUp: boolean): string | undefined {
  if (ambiguous.length > 0) {
    const more = ambiguous.length > 3 ? [`${ambiguous.length - 3} more`] : [];
    const keys = listOf([...ambiguous.slice(0, 3).map(keyText), ...more]);
    return `${keys} could not be checked: a value comes twice, so a read does not tell its writer`;
  }
  if (badReads.has('incompatible-order') || badReads.has('torn-appends'))
    return 'the reads of a list do not tell one order of its appends';
  return gaveUp
    ? 'the reads do not tell the order of all writes, and the search for an order without a cycle reached its limit'
    : undefined;
}

function missingOrder(transactions: readonly Transaction[], level: IsolationLevel): string | undefined {
  const { order } = RULES[level];
  if (order === 'process' && transactions.some(({ client }) => client === undefined))
    return 'the history does not tell which client ran each transaction';
  if (order === 'real-time' && transactions.some(({ begin }) => begin === undefined))
    return 'the history does not tell when each transaction began';
  return undefined;
}

function violated(level: IsolationLevel, anomaly: Anomaly): TransactionsVerdict {
  const message = `Not ${levelText(level)}: ${anomaly.name}${codeText(anomaly)}. ${anomaly.explanation.join(' ')}`;
  return { verdict: 'violated', message, anomaly };
}

function levelText(level: IsolationLevel): string {
  return level.replaceAll('-', ' ');
}
