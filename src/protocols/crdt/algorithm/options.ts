/** What a scenario can choose: how updates travel, and what clients ask. */
import type { OptionsOf, OwnOperation, ProcessInput } from '../../toolkit.ts';
import { CLIENT_OPTIONS, defineOptions, MS } from '../../toolkit.ts';
import { MAX_CHARACTERS } from './data.ts';

export const SHAPIRO = 'Shapiro, Preguiça, Baquero, Zawirski 2011';

export const options = defineOptions({
  replication: {
    title: 'Replicate by',
    hint: 'After an update, a replica sends its whole state to be merged, or only the operation, to be applied once and in causal order.',
    fallback: 'state',
    choices: ['state', 'operations'],
  },
  syncEvery: {
    title: 'Sync interval',
    hint: 'How often a replica tells the others which updates it has seen. They answer with what it lacks.',
    fallback: 500 * MS,
    perProcess: true,
  },
  ...CLIENT_OPTIONS,
});

export const ownOperations: readonly OwnOperation[] = [
  { op: 'increment', takes: {}, example: 'increment', hint: 'Adds one to the counter.' },
  { op: 'decrement', takes: {}, example: 'decrement', hint: 'Subtracts one from the counter.' },
  { op: 'add', takes: { element: 'text' }, example: 'add element=milk', hint: 'Puts the element into the set.' },
  {
    op: 'remove',
    takes: { element: 'text' },
    example: 'remove element=milk',
    hint: 'Takes the element out of the set. It fails if the client’s replica does not have it.',
  },
  {
    op: 'insert',
    takes: { at: 'position', text: 'text' },
    example: 'insert at=0 text=Hi',
    hint: `Types into the text after so many characters, or at its end. It fails beyond ${MAX_CHARACTERS} characters, deleted ones included.`,
  },
  {
    op: 'delete',
    takes: { at: 'position' },
    example: 'delete at=0',
    hint: 'Deletes the character at this position, counted from 0. It fails if there is none.',
  },
];

export type CrdtInput = ProcessInput<OptionsOf<typeof options>>;
