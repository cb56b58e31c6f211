/** The options of the two election algorithms. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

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

export type Input = ProcessInput<OptionsOf<typeof options>>;
