/** Tells how the results of two runs differ. */

import * as strings from '#strings/differences.ts';
import * as scene from '#strings/scene.ts';
import { abridged, timeText } from '../../core/base/words.ts';
import { operationText, resultText } from '../../core/model/trace/operation-text.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import { isNarrated } from '../../core/sim/changes/changed-protocol.ts';
import { type OperationJob, operationJobs } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type Change, endOfJob } from './compare-work.ts';
import { LONGEST_VALUE } from './measures.ts';

/** The first read, or operation of code, that is answered in both runs and differently. */
export function changedResult(run: Simulation, without: Simulation): readonly Change[] {
  const keyOf = ({ process, from, input }: OperationJob) => `${process} ${from} ${operationText(input)}`;
  // Reversed, so that the first of several equal requests is kept.
  const byKey = (one: Simulation) =>
    new Map(
      operationJobs(one)
        .toReversed()
        .map((job) => [keyOf(job), job]),
    );
  const others = byKey(without);
  const answerTo = ({ result }: Operation) =>
    result === null ? scene.nothing : abridged(resultText(result), LONGEST_VALUE);
  for (const [key, job] of [...byKey(run)].reverse()) {
    const { operation } = job;
    const other = others.get(key)?.operation;
    if (operation?.status !== 'ok' || other?.status !== 'ok' || answerTo(operation) === answerTo(other)) continue;
    if (operation.op !== 'read' && isNarrated(run.protocol)) continue;
    const name = strings.answerTo(operationText(operation), operation.client, timeText(operation.invoke));
    return [
      {
        kind: 'absorbed',
        name,
        row: { name, before: answerTo(other), now: answerTo(operation) },
        evidence: endOfJob(run, job),
        text: strings.instead(name, answerTo(operation), answerTo(other)),
      },
    ];
  }
  return [];
}
