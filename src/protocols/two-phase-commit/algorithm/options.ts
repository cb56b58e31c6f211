/** What a scenario can choose: options, rules to leave out, and who coordinates. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput } from '../../toolkit.ts';

export const BOOK = 'Bernstein, Hadzilacos, Goodman 1987, §7.4';
export const PRESUMED_ABORT = 'Mohan, Lindsay, Obermarck 1986, §3';

export const options = defineOptions({
  vote: {
    title: 'Vote',
    hint: 'What a participant answers when it is asked to prepare: set it for one process, e.g. "set S3 vote=no".',
    fallback: 'yes',
    choices: ['yes', 'no'],
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isCoordinator(id)),
  },
  voteTimeout: {
    title: 'Vote timeout',
    hint: 'How long the coordinator waits for all votes before it aborts.',
    fallback: 200 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isCoordinator),
  },
  inquiry: {
    title: 'Inquiry',
    hint: 'How long a participant in doubt waits before it asks how the transaction ended.',
    fallback: 150 * MS,
    perProcess: true,
  },
  termination: {
    title: 'Termination protocol',
    hint: 'Whom a participant in doubt asks: the coordinator alone, or the other participants too.',
    fallback: 'cooperative',
    choices: ['coordinator', 'cooperative'],
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isCoordinator(id)),
  },
  ...CLIENT_OPTIONS,
});

export type CommitInput = ProcessInput<OptionsOf<typeof options>>;
/** What each process keeps of its input. */
export type Settings = Pick<CommitInput, 'options' | 'rules'>;

/** The transaction manager is told by its name: `T1`. */
export function isCoordinator(process: ProcessId): boolean {
  return process.startsWith('T');
}
