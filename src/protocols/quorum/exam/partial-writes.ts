/** Three clients write once each, and slowly. Another client reads in between, each time in one step. */

import type { ExamAction, ExamModel, HeldRun, ProcessId, TakenStep } from '../../toolkit.ts';
import { joined, listOf } from '../../toolkit.ts';
import { type Entry, isNewer } from '../algorithm/entry.ts';
import { beginAction, begunCount, writeArrivals } from './actions.ts';
import {
  describeRegister,
  NO_WRITE_BACK,
  type RegisterState,
  readRegister,
  replicaTable,
  TAGS,
  tellRegister,
} from './register.ts';

export const READER = 'C1';
export const WRITERS = ['C2', 'C3', 'C4'];

/** A start with write-back must have R = W, because the write-back goes to the replicas that were read. */
export function partialWrites(reads: number): Omit<ExamModel<RegisterState>, 'start'> {
  return {
    situation: (start) =>
      joined([
        describeRegister(start),
        start.options.writeBack ? 'A read writes back to the replicas that it read (ABD).' : NO_WRITE_BACK,
      ]),
    note: TAGS,
    actions: (run, taken) => [
      ...WRITERS.flatMap((id) => writerActions(run, id, taken)),
      { ...wholeRead(run), weight: begunCount(run, 'read') < reads ? readWeight(taken) : 0 },
    ],
    read: readRegister,
    show: (state) => [replicaTable(state)],
    tell: tellRegister,
  };
}

function writerActions(run: HeldRun, id: ProcessId, taken: readonly TakenStep[]): readonly ExamAction[] {
  const own = taken.filter(({ by }) => by === id).length;
  if (own === 0) return [{ ...beginAction(run, id, 'write'), weight: 2 / (WRITERS.length - begunCount(run, 'write')) }];
  const again = taken.at(-1)?.by === id ? 0 : 0.4;
  return writeArrivals(run, id).map((one) => ({ ...one, counts: [1, 2], weight: own === 1 ? 4 : again }));
}

/** A read tells most just after a write has arrived. */
function readWeight(taken: readonly TakenStep[]): number {
  if (taken.length < 3) return 0;
  return taken.at(-1)?.action.startsWith('store') ? 5 : 0.2;
}

export function wholeRead(run: HeldRun): ExamAction {
  const begin = beginAction(run, READER, 'read');
  return {
    ...begin,
    play(to) {
      begin.play(to);
      for (const writeBack of writeArrivals(run, READER)) writeBack.play(to);
      return `${READER} reads from ${listOf(to)}.`;
    },
  };
}

export function heldValues({ copies }: RegisterState): number {
  return new Set(copies.flatMap(({ entry }) => entry?.value ?? [])).size;
}

/** A write that has a lower tag than the one that began before it. */
export function losingWrite({ entries }: RegisterState): Entry | undefined {
  return entries.find((one, place) => isNewer(entries[place - 1], one));
}
