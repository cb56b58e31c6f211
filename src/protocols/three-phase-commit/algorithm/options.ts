/** What a scenario can choose: votes, timeouts, and rules to leave out. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { isCoordinator, options as twoPhaseOptions } from '../../two-phase-commit/shared.ts';

export const BOOK = 'Bernstein, Hadzilacos, Goodman 1987';

export const options = defineOptions({
  vote: twoPhaseOptions.vote,
  replyTimeout: {
    title: 'Reply timeout',
    hint: 'How long a coordinator waits for votes, states or acks, and how often a restarted process asks for the decision. It must exceed a round trip.',
    fallback: 100 * MS,
    perProcess: true,
  },
  coordinatorTimeout: {
    title: 'Coordinator timeout',
    hint: 'How long a participant waits for its coordinator before it turns to the next in line. It must exceed the reply timeout plus one message delay.',
    fallback: 200 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isCoordinator(id)),
  },
  ...CLIENT_OPTIONS,
});

export type CommitInput = ProcessInput<OptionsOf<typeof options>>;
/** What each process keeps of its input. */
export type Settings = Pick<CommitInput, 'options' | 'rules'>;
