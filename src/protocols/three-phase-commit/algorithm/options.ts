/** What a scenario can choose: votes, timeouts, and rules to leave out. */
import type { OptionsOf, ProcessInput } from '../../../core/sim/define.ts';
import { CLIENT_OPTIONS, defineFlaws, defineOptions, MS } from '../../../core/sim/define.ts';
import { isCoordinator, options as twoPhaseOptions } from '../../two-phase-commit/shared.ts';

export const BOOK = 'Bernstein, Hadzilacos, Goodman 1987';

export const options = defineOptions({
  vote: twoPhaseOptions.vote,
  replyTimeout: {
    title: 'Reply timeout',
    hint: 'How long a coordinator waits for votes, states or acks, and how often a restarted process asks for the decision. It must exceed a round trip.',
    fallback: 100 * MS,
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

export const flaws = defineFlaws([
  {
    id: 'decide-alone',
    title: 'Decide alone after a timeout',
    rule: 'When the coordinator is silent, a new one collects the states of all participants before anybody decides.',
    source: `${BOOK}, §7.5`,
    breaks: ['atomicity'],
  },
  {
    id: 'skip-precommit',
    title: 'A new coordinator commits at once',
    rule: 'A new coordinator commits only after every participant that is still up has precommitted.',
    source: `${BOOK}, §7.5, TR4`,
    breaks: ['atomicity'],
  },
  {
    id: 'ignore-a-no',
    title: 'Ignore a no',
    rule: 'The coordinator precommits only if every vote is yes.',
    source: `${BOOK}, §7.3, AC3`,
    changes: { 'vote-aborts': 'false' },
    breaks: ['commit-needs-all', 'atomicity'],
  },
  {
    id: 'no-termination',
    title: 'No termination protocol',
    rule: 'A participant whose coordinator is silent turns to the next in line.',
    source: `${BOOK}, §7.5`,
    breaks: ['non-blocking'],
  },
]);

export type CommitInput = ProcessInput<OptionsOf<typeof options>>;
/** What each process keeps of its input. */
export type Settings = Pick<CommitInput, 'options' | 'flaws' | 'rules'>;
