/** The knobs of two-phase commit, and whatever every process is started with. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf } from '../../sim/define/options.ts';
import type { ProcessInput } from '../../sim/protocol.ts';
import type { ProcessId } from '../../sim/scenario.ts';

export const options = defineOptions({
  vote: {
    kind: 'choice',
    title: 'Vote',
    hint: 'What a participant answers when it is asked to prepare: set it for one process, e.g. "set S3 vote=no".',
    fallback: 'yes',
    choices: ['yes', 'no'],
    perProcess: true,
  },
  voteTimeout: {
    kind: 'duration',
    title: 'Vote timeout',
    hint: 'How long the coordinator waits for all votes before it aborts.',
    fallback: 200 * MS,
  },
  inquiry: {
    kind: 'duration',
    title: 'Inquiry',
    hint: 'How long a participant in doubt waits before it asks how the transaction ended.',
    fallback: 150 * MS,
    perProcess: true,
  },
  termination: {
    kind: 'choice',
    title: 'Termination protocol',
    hint: 'Whom a participant in doubt asks: the coordinator alone, or the other participants too.',
    fallback: 'cooperative',
    choices: ['coordinator', 'cooperative'],
  },
  ...CLIENT_OPTIONS,
});

export type CommitInput = ProcessInput<OptionsOf<typeof options>>;

/** The transaction manager is told by its name: `T1`. */
export function isCoordinator(process: ProcessId): boolean {
  return process.startsWith('T');
}
