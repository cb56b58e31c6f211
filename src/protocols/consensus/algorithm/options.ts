/** The knobs of Paxos, and whatever every process is started with. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { partOf } from './cast.ts';

export const options = defineOptions({
  timeout: {
    title: 'Ballot timeout',
    hint: 'How long a proposer waits for a majority of promises, or of acceptances, before it starts a higher ballot.',
    perProcess: true,
    fallback: 150 * MS,
    usedBy: ({ processes }) => processes.filter((id) => partOf(id) === 'proposer'),
  },
  backoff: {
    title: 'Back-off',
    hint: 'How long a proposer that was refused waits before its next ballot. Drawn at random each time.',
    perProcess: true,
    fallback: [20 * MS, 200 * MS],
    usedBy: ({ processes }) => processes.filter((id) => partOf(id) === 'proposer'),
  },
  thinking: {
    title: 'Delay before Accept',
    hint: 'How long a proposer takes from a majority of promises to its Accept. Meanwhile another ballot can overtake it.',
    perProcess: true,
    fallback: 0,
    min: 0,
    usedBy: ({ processes }) => processes.filter((id) => partOf(id) === 'proposer'),
  },
  poll: {
    title: 'Learner’s poll interval',
    hint: 'How often a learner that knows no decision asks the acceptors what they have accepted.',
    perProcess: true,
    fallback: 500 * MS,
    usedBy: ({ processes }) => processes.filter((id) => partOf(id) === 'learner'),
  },
  ...CLIENT_OPTIONS,
  requestTimeout: { ...CLIENT_OPTIONS.requestTimeout, fallback: 1000 * MS },
});

export type ConsensusInput = ProcessInput<OptionsOf<typeof options>>;
