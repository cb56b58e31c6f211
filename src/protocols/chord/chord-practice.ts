/** Practice questions on Chord. */
import { decision, type QuestionKind } from '../toolkit.ts';
import { ownsKey } from './algorithm/lookup.ts';

const LOOKUPS = [3, 8, 19, 32, 47, 56, 61].map((key) => `@0s C1 lookup key=${key} node=N42`).join('\n');

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'owner',
    title: 'Ending a lookup',
    settings: [5, 10].map((nodes) => ({ text: `chord processes=${nodes} duration=500ms\n${LOOKUPS}` })),
    on: 'Lookup',
    rules: [ownsKey],
    note: 'The ring has the positions 0 to 63.',
    asks: (node) => `The other node is the successor of ${node}. Does it own the key?`,
    why: 'A key belongs to the first node at or after it, clockwise. After 63 comes 0.',
  }),
];
