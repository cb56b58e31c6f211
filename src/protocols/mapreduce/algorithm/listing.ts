/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { usesTemporary } from './file-system.ts';
import { hasFailed, isLate, repeatsMaps } from './master.ts';
import { PAPER } from './options.ts';
import { hasAllInput } from './worker.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'The job counts words. A master divides it into tasks, gives them to workers, and pings the workers regularly.',
    'A map task reads one part of the input, and makes pairs of a key and a value: (word, 1) for each word.',
    'A reduce task fetches the pairs for its share of the words, and adds up the values of each word.',
  ),
  section(
    'When a worker is free',
    'The master gives it a map task, or a reduce task once all maps are done.',
    offer(isLate, { leftOut: 'false' }),
  ),
  section(
    'When a worker runs a map',
    'It writes the pairs to its local disk. A hash of the word picks the reduce task.',
  ),
  section(
    'When a worker runs a reduce',
    offer(hasAllInput, { mistakes: { 'Start with the first map’s output': 'fetched >= 1' }, guards: ['hasAllInput'] }),
    offer(usesTemporary, { leftOut: 'false', guards: ['skipsRename'] }),
  ),
  section('When a worker reports a task', 'The master records the first report of each task, and ignores the others.'),
  section(
    'When a worker misses a ping',
    offer(hasFailed, { leftOut: 'false', mistakes: { 'One missed ping is enough': 'missed >= 1' } }),
    offer(repeatsMaps, { leftOut: 'false' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'keep-lost-maps',
    title: 'Finished maps are never repeated',
    rule: 'The finished map tasks of a failed worker run again, because their output is on its local disk.',
    source: `${PAPER}, §3.3`,
    changes: { 'repeats-maps': 'false' },
    breaks: ['job-ends'],
  },
  {
    id: 'write-in-place',
    title: 'No temporary file',
    rule: 'A reduce task writes a temporary file of its own, and renames it atomically to the output file.',
    source: `${PAPER}, §3.3`,
    changes: { 'uses-temporary': 'false' },
    breaks: ['same-as-sequential', 'one-execution'],
  },
]);
