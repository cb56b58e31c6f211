/** Two-phase commit as an exam tells it: two transactions that need the same lock. */

import { choicesOf, type ExamModel, type TraceEvent } from '../../toolkit.ts';
import { messageOf, stepOf, steps } from '../algorithm/messages.ts';
import { actions } from './actions.ts';
import { COORDINATOR, type CommitState, isInquiry, PARTICIPANTS, readState, STATUSES } from './state.ts';

/** Cooperative termination, which not every textbook has. */
export const PEER_RULES =
  'A participant never forgets a decision. If it is asked before it has voted, it aborts and says so.';

export const model: ExamModel<CommitState> = {
  start: () => 'two-phase-commit clients=2',
  situation: () =>
    'Two-phase commit with presumed abort. The coordinator T1 logs only commits. The participants are S1, S2 and S3.',
  note: `Each transaction locks x. A vote is yes unless x is locked or the voter has aborted. ${PEER_RULES} The coordinator ignores questions about a transaction while it collects its votes. Answers and acks arrive at once, and are not drawn.`,
  arrows: { Prepare: 'solid', Vote: 'dashed', Decision: 'solid', AskOutcome: 'dashed' },
  hidesArrow: (type, step) => type === 'Decision' && isInquiry(step),
  actions,
  read: readState,
  show: ({ statuses }) => [
    {
      columns: [1, 2].map((txn) => ({ title: `transaction ${txn}`, takes: choicesOf(STATUSES) })),
      rows: PARTICIPANTS.map((name, place) => ({
        name,
        cells: [0, 1].map((column) => statuses[column]?.[place] ?? 'not voted'),
      })),
    },
  ],
  tell,
};

function tell(event: TraceEvent): string | undefined {
  const { process = '' } = event;
  if (event.kind === 'restart')
    return `${process} keeps only its log${process === COORDINATOR ? ', so any open vote is over' : ''}`;
  if (event.kind === 'receive') return tellArrival(event);
  const sent = event.kind === 'send' ? messageOf(event) : undefined;
  if (sent?.type === 'Vote') return steps.vote(process, sent.payload);
  const step = stepOf(event);
  if (step?.name === 'decide') return steps.decide(process, step.detail);
  if (step?.name === 'end') return steps.end(process, step.detail);
  return step?.name === 'vote' && !step.detail.yes ? `${process} finds x locked` : undefined;
}

function tellArrival(event: TraceEvent & { readonly kind: 'receive' }): string | undefined {
  const { from, process } = event;
  const message = messageOf(event);
  if (message?.type === 'Vote') return `T1 gets ${message.payload.yes ? 'yes' : 'no'} from ${from}`;
  if (message?.type === 'Decision') return `${from} tells ${process} to ${message.payload.outcome}`;
  if (message?.type !== 'AskOutcome') return undefined;
  return `${from} is in doubt about transaction ${message.payload.txn} until somebody tells it a decision`;
}
