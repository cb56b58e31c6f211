/** The options and flaws of mutual exclusion. Each algorithm has a flaw that lets two processes in. */
import { defineFlaws, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../../core/sim/define.ts';

export const SOURCE = 'Coulouris, Dollimore, Kindberg, Blair 2012, §15.2';
const OUR_RULE = 'This lab: the published algorithms have no restarts';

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

export const flaws = defineFlaws([
  {
    id: 'no-tie-break',
    title: 'No tie-break',
    rule: 'Lamport, Ricart-Agrawala: with equal timestamps, the lower node goes first.',
    source: 'Lamport 1978; Ricart, Agrawala 1981',
    breaks: ['one-inside'],
  },
  {
    id: 'no-fifo',
    title: 'Messages in any order',
    rule: 'Lamport: messages from one sender are handled in order (FIFO).',
    source: 'Lamport 1978',
    breaks: ['one-inside'],
  },
  {
    id: 'forget-queue',
    title: 'Queue in memory only',
    rule: 'Central, Lamport: the queue of requests is on stable storage.',
    source: OUR_RULE,
    breaks: ['one-inside'],
  },
  {
    id: 'second-token',
    title: 'A new token after a restart',
    rule: 'Token ring: the token is made only once, when the system starts.',
    source: OUR_RULE,
    breaks: ['one-inside'],
  },
]);
