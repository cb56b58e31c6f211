/** The algorithm as the page lists it, its usual mistakes, and its flaw. */
import { defineFlaws, offer, onlyWith, section } from '../../toolkit.ts';
import { checkpointDue, goesBack, reassigns } from './coordinator.ts';
import { RESTARTS, SOURCE } from './options.ts';

export const listing = [
  ...onlyWith(
    RESTARTS,
    section(
      'When all nodes have finished a step',
      offer(checkpointDue, { leftOut: 'false', mistakes: { 'Save after every step': 'true' } }),
      'If so, all nodes save their state before the next step. The saved states together are a checkpoint.',
    ),
    section(
      'When a node does not finish a step or a checkpoint in time',
      'All nodes stop, and load the last checkpoint. Without one, they load the initial state.',
      offer(goesBack, { leftOut: 'false' }),
      'It continues once every node has answered.',
    ),
  ),
  ...onlyWith(
    { option: 'recovery', values: ['carry-on'] },
    section(
      'When a node reports an independent task',
      'The coordinator stores the result, and gives it the next task.',
    ),
    section(
      'When a node does not report an independent task in time',
      offer(reassigns, { leftOut: 'false' }),
      'The silent node gets no tasks until it answers a ping.',
    ),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'skip-lost-steps',
    title: 'Lost steps are not repeated',
    rule: 'After loading a checkpoint, the job repeats all steps since that checkpoint.',
    source: SOURCE,
    changes: { 'goes-back': 'false' },
    breaks: ['no-step-skipped'],
  },
]);
