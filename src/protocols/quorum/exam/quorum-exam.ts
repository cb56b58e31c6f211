/** The exam questions of quorums. */

import { choicesOf, type ExamKind, exam, joined, type StateTable } from '../../toolkit.ts';
import { prefersAnswer, writesBack } from '../algorithm/client.ts';
import { replaces } from '../algorithm/replica.ts';
import { changes } from './changes.ts';
import { histories } from './histories.ts';
import { nextReads } from './next-reads.ts';
import { heldValues, losingWrite, partialWrites, WRITERS } from './partial-writes.ts';
import { NONE, type RegisterState, readsIn, startWith, tellTagOrder } from './register.ts';

const READS = 3;

const paper = exam<RegisterState>({
  form: 'paper',
  id: 'paper-replicas',
  title: 'Fill in the tags, reads and replicas',
  asks: 'Which versions do b and c get? What does each read return? What does each replica hold in the end?',
  model: { ...partialWrites(READS), start: () => startWith(5, 3, 3, true), show },
  steps: [10, 10],
  rules: [prefersAnswer, replaces, writesBack],
  columnRules: {
    version: 'A write takes the highest version that its query finds, and adds 1.',
    returns: 'A read returns the value with the highest tag among the replicas that answer it.',
    holds: 'A replica takes a value that reaches it only if its tag is higher. That includes a read’s write-back.',
  },
  interest(state) {
    const { entries } = state;
    const reads = readsIn(state);
    const results = new Set(reads.map(({ value }) => value)).size;
    if (entries.length < WRITERS.length || results < 2 || heldValues(state) < 2) return 0;
    return entries.some(({ version }) => version > 1) ? results + 2 * Number(losingWrite(state) !== undefined) : 0;
  },
  explain(state) {
    const loser = losingWrite(state);
    return joined([
      tellTagOrder(state),
      loser &&
        `The query for ${loser.value} missed the write that began before it, so the later write has the lower tag.`,
      'The highest tag wins, not the last value to arrive or the most frequent one.',
    ]);
  },
});

function show(state: RegisterState): readonly StateTable[] {
  const takes = choicesOf([NONE, ...state.entries.map(({ value }) => value)]);
  return [
    {
      columns: [{ title: 'version', takes: 'number' }],
      rows: state.entries.slice(1).map(({ value, version }) => ({ name: `Write of ${value}`, cells: [version] })),
    },
    {
      columns: [{ title: 'returns', takes }],
      rows: readsIn(state).map(({ value }, place) => ({ name: `Read ${place + 1}`, cells: [value] })),
    },
    {
      columns: [{ title: 'holds', takes }],
      rows: state.copies.map(({ id, entry }) => ({ name: id, cells: [entry?.value ?? NONE] })),
    },
  ];
}

export const kinds: readonly ExamKind[] = [paper, histories, nextReads, changes];
