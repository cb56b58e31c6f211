/** The options and the flaw of the two election algorithms. */
import { defineFlaws, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../../core/sim/define.ts';

export const SOURCE = 'Coulouris, Dollimore, Kindberg, Blair 2012, §15.3';

export const options = defineOptions({
  algorithm: {
    title: 'Algorithm',
    hint: 'Bully asks all higher processes. The ring (Chang-Roberts) passes the highest number round, in the order of "processes". The number in a name is its rank.',
    fallback: 'bully',
    choices: ['bully', 'ring'],
  },
  check: {
    title: 'Check interval',
    hint: 'How long a follower rests before it pings the leader. If no answer comes, it starts an election.',
    fallback: 200 * MS,
    perProcess: true,
  },
});

export type Options = OptionsOf<typeof options>;
export type Input = ProcessInput<Options>;

export const flaws = defineFlaws([
  {
    id: 'wait-too-short',
    title: 'Wait too short',
    rule: 'A process waits for an answer longer than the slowest round trip.',
    source: `Garcia-Molina 1982; ${SOURCE}`,
    breaks: ['one-leader', 'highest-leads'],
  },
]);
