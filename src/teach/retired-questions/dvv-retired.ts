/** Practice questions on dotted version vectors. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { nextDot, replaces } from '../../protocols/dvv/algorithm/schemes.ts';

const SETUP = 'dvv processes=2 clients=3 duration=900ms\nset stamps=answering\n@0s..800ms every=90ms C1 write x';
const settings = [{ text: `${SETUP}\n@100ms C3 read x\n@300ms C3 write x=b` }];

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'sibling',
    title: 'Replacing a value',
    settings,
    on: 'Put',
    rules: [replaces],
    asks: (replica) => `${replica} has one value and gets a write. Does the write replace that value?`,
    why: 'A write replaces only what its writer had read. Any other value is concurrent, and stays as a sibling.',
  }),
  decision({
    id: 'dot',
    title: 'Choosing a dot',
    settings,
    rules: [nextDot],
    asks: (replica) => `${replica} gets a write. Which counter does it put into the write’s dot?`,
    takes: 'number',
    why: 'A dot names one write, so the replica must not use a counter twice, whatever the writer had read.',
  }),
];
