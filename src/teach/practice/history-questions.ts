/** Judge a small history: the key is the checker's verdict on a run's operations. */

import * as strings from '#strings/practice.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { asSentence } from '../../core/base/words.ts';
import { checkHistory } from '../../core/check/check-history.ts';
import { type Point, violatedBy } from '../../core/check/verdict.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import type { PictureKind } from '../../core/questions/practice.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { withNames } from '../../story/names.ts';
import type { Source } from './case.ts';
import type { Posed } from './question.ts';
import { watch } from './watch.ts';

/** From the strongest. */
const MODELS = ['linearizable', 'sequential'] as const;
const CHOICES = { linearizable: strings.linearizable, sequential: strings.onlySequential, neither: strings.neither };

export function historySource(protocol: ProtocolDefinition, kind: PictureKind): Source {
  return {
    outcomes: Object.keys(CHOICES),
    *casesIn(scenario) {
      const operations = yield* (yield* watch(scenario, protocol)).trace.readOperations();
      if (!isClear(operations)) return [];
      const answer = MODELS.find((model) => checkHistory(operations, { model }).verdict === 'holds') ?? 'neither';
      return [
        {
          outcome: answer,
          pattern: '',
          traps: 0,
          question: () => askHistory({ scenario, protocol }, operations, answer, kind),
        },
      ];
    },
  };
}

/** All operations have ended, none touches another, and a read has seen a write. */
function isClear(operations: readonly Operation[]): boolean {
  return (
    operations.every(({ status }) => status === 'ok') &&
    new Set(operations.flatMap((one) => [one.invoke, one.return])).size === 2 * operations.length &&
    operations.some(({ op, result }) => op === 'read' && result !== null)
  );
}

export function operationText({ client, op, value, result }: Operation): string {
  return op === 'write' ? strings.writes(client, value ?? '') : strings.reads(client, String(result ?? '∅'));
}

function* askHistory(
  run: { readonly scenario: Scenario; readonly protocol: ProtocolDefinition },
  operations: readonly Operation[],
  answer: string,
  kind: PictureKind,
): Pieces<Posed> {
  const linear = checkHistory(operations, { model: 'linearizable' });
  const sequential = checkHistory(operations, { model: 'sequential' });
  const conflict = answer === 'neither' ? conflictIn(operations) : [];
  const listed = (places: readonly number[]) =>
    places
      .flatMap((place) => operations[place] ?? [])
      .map(operationText)
      .join('; ');
  const orderOf = ({ order }: { readonly order: readonly Point[] }) => listed(order.map(({ operation }) => operation));
  const reasons =
    linear.verdict === 'holds'
      ? [strings.linearOrder(orderOf(linear))]
      : sequential.verdict === 'holds'
        ? [asSentence(linear.message), strings.sequentialOrder(orderOf(sequential))]
        : [strings.noOrder(listed(conflict))];
  return {
    ...run,
    id: String(run.scenario.seed),
    at: Math.max(...operations.map((one) => one.return ?? 0)),
    picture: { kind: 'history', operations, verdict: answer === 'neither' ? violatedBy(conflict, '') : linear },
    situation: strings.historyShows,
    cards: [],
    note: kind.note,
    asks: strings.whichModel,
    form: { kind: 'choice', choices: Object.entries(CHOICES).map(([id, words]) => ({ id, words })) },
    answer,
    reasons: reasons.map((says) => ({ says: withNames(run, says) })),
    mistakes: [],
  };
}

/** The places of operations that no sequential order explains together. A write stays as long as a read has its value. */
function conflictIn(operations: readonly Operation[]): readonly number[] {
  const isConflict = (places: readonly number[]) => {
    const kept = operations.filter((_, place) => places.includes(place));
    const written = [null, ...kept.map(({ value }) => value)];
    const hasWrites = kept.every(({ op, result }) => op !== 'read' || written.some((value) => value === result));
    return hasWrites && checkHistory(kept, { model: 'sequential' }).verdict === 'violated';
  };
  const all = operations.map((_, place) => place);
  const readsFirst = all.toSorted(
    (a, b) => Number(operations[a]?.op === 'write') - Number(operations[b]?.op === 'write'),
  );
  return readsFirst.reduce((places, place) => {
    const fewer = places.filter((one) => one !== place);
    return isConflict(fewer) ? fewer : places;
  }, all);
}
