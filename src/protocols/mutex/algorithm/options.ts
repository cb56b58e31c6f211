/** The options of mutual exclusion. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const SOURCE = 'Coulouris, Dollimore, Kindberg, Blair 2012, §15.2';
export const OUR_RULE = 'This lab: the published algorithms have no restarts';

export const options = defineOptions({
  algorithm: {
    title: 'Algorithm',
    hint: 'Whom a process needs to enter: a coordinator (the last process), a token, or a reply from all others. Lamport’s clock counts every send and receive; Ricart-Agrawala’s counts only requests.',
    fallback: 'ricart-agrawala',
    choices: ['central', 'token-ring', 'lamport', 'ricart-agrawala'],
  },
  entries: {
    kind: 'integer',
    title: 'Entries',
    hint: 'How often a process asks to enter by itself: when it starts, and again each time it leaves.',
    fallback: 1,
    min: 0,
    max: 1000,
    perProcess: true,
  },
  hold: {
    title: 'Time inside',
    hint: 'How long a process stays in the critical section.',
    fallback: 50 * MS,
    perProcess: true,
  },
});

export type Options = OptionsOf<typeof options>;
export type Input = ProcessInput<Options>;
