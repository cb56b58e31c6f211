/** The broadcast and g-set workloads: one grow-only set, under different names. */
import { abridged } from '../../../core/base/words.ts';
import type { HistoryOperation } from '../../../core/check/recorded-history.ts';
import { checkSet } from '../../../core/check/set.ts';
import { elementsOf } from '../../../core/check/set-order.ts';
import { stableLatenciesOf } from '../../../core/check/stable-latencies.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { stringifyExact } from '../exact-json.ts';
import { exchange, itemsOf, LIST } from './answers.ts';
import { findingOf, recorded } from './checking.ts';
import { finalRead, READ } from './final-read.ts';
import { topologyOf } from './topology.ts';
import type { TestOperation, Workload, WorkloadFinding } from './workload.ts';

export const gSet: Workload = setWorkload('add', 'element', 'value');

export const broadcast: Workload = {
  ...setWorkload('broadcast', 'message', 'messages'),
  setup: ({ topology, nodeCount }) => ({ type: 'topology', topology: topologyOf(topology, nodeCount) }),
};

function setWorkload(add: string, elementField: string, readField: string): Workload {
  return {
    load(_, random) {
      let next = 0;
      return () => (random() < 0.5 ? { f: add, value: next++ } : READ);
    },
    move: ({ f, value }, [answer], memory) =>
      f === 'read'
        ? exchange({ type: f }, answer, memory, [readField, LIST])
        : exchange({ type: f, [elementField]: value }, answer, memory),
    finalTask: finalRead,
    check,
  };
}

function check(history: readonly TestOperation[]): WorkloadFinding {
  const added = new Map(history.filter(({ f }) => f !== 'read').map(({ value }) => [value, String(value)]));
  const operations = history.map((one): HistoryOperation => {
    if (one.f !== 'read') return recorded(one, { op: 'add', value: String(one.value) });
    const elements = [...new Set(itemsOf(one.result))].map((element) => added.get(element));
    return recorded(one, { op: 'read', result: elements.filter((element) => element !== undefined) });
  });
  const finding = findingOf(checkSet(untilIncompleteRead(operations), 'eventual'));
  const times = new Map<number | null, number | null>();
  for (const one of history) times.set(one.invoke, one.invokeAt).set(one.return, one.returnAt);
  const stableLatencies = stableLatenciesOf(operations, (position) => times.get(position) ?? 0);
  const [known, last] = finding.operations.map((index) => operations[index]);
  return {
    ...finding,
    ...(known && last && { lost: lostElement(known, last) }),
    ...(stableLatencies && { stableLatencies }),
    notes: foreignElement(history, added),
  };
}

function lostElement(known: HistoryOperation, last: HistoryOperation): number {
  const present = new Set(elementsOf(last));
  return Number(known.value ?? elementsOf(known).find((element) => !present.has(element)));
}

function foreignElement(history: readonly TestOperation[], added: ReadonlyMap<Json, string>): readonly string[] {
  for (const { node, result } of history) {
    const element = itemsOf(result).find((one) => !added.has(one));
    if (element !== undefined)
      return [
        `${node} answers a read with ${abridged(stringifyExact(element))}, which nobody added. As in Maelstrom, such elements are ignored.`,
      ];
  }
  return [];
}

/**
 * Jepsen judges a set by its very last read, and Maelstrom starts the final reads in no fixed order. Any of them could
 * be last, so the history ends with the last one that lacks an acknowledged element.
 */
function untilIncompleteRead(operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  const acknowledged = operations.filter(({ op, status }) => op === 'add' && status === 'ok');
  const index = operations.findLastIndex((read) => {
    if (!read.final || read.status !== 'ok') return false;
    const present = new Set(elementsOf(read));
    return acknowledged.some(({ value = '' }) => !present.has(value));
  });
  return index < 0 ? operations : operations.slice(0, index + 1);
}
