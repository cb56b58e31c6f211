/** What a scenario can choose: options, rules to leave out, and who coordinates. */
import type { OptionsOf, ProcessId, ProcessInput } from '../../../core/sim/define.ts';
import { CLIENT_OPTIONS, defineFlaws, defineOptions, MS } from '../../../core/sim/define.ts';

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
  },
  ...CLIENT_OPTIONS,
});

export const flaws = defineFlaws([
  {
    id: 'forget-vote',
    title: 'Votes in memory only',
    rule: 'A participant writes its yes to stable storage before it sends it.',
    source: 'Gray 1978, §5.8.3',
    changes: { 'keeps-vote': 'false' },
    breaks: ['atomicity'],
  },
  {
    id: 'forget-decision',
    title: 'Decisions in memory only',
    rule: 'The coordinator writes a commit to stable storage before it tells anybody.',
    source: PRESUMED_ABORT,
    changes: { 'keeps-commit': 'false' },
    breaks: ['atomicity'],
  },
  {
    id: 'guess-when-in-doubt',
    title: 'Guess when in doubt',
    rule: 'A participant that has voted yes waits until somebody tells it the outcome.',
    source: BOOK,
    changes: { 'in-doubt': "'abort'" },
    breaks: ['atomicity'],
  },
  {
    id: 'ignore-a-no',
    title: 'Ignore a no',
    rule: 'The coordinator commits only where every vote is yes.',
    source: 'Bernstein, Hadzilacos, Goodman 1987, §7.3, AC3',
    changes: { 'vote-aborts': 'false' },
    breaks: ['commit-needs-all', 'atomicity'],
  },
]);

export type CommitInput = ProcessInput<OptionsOf<typeof options>>;
/** What each process keeps of its input. */
export type Settings = Pick<CommitInput, 'options' | 'rules'>;

/** The transaction manager is told by its name: `T1`. */
export function isCoordinator(process: ProcessId): boolean {
  return process.startsWith('T');
}
