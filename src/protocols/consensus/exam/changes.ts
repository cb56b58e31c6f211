/** Changes of Paxos that somebody might propose. */

import { restartAction } from '../../common/exam-actions.ts';
import { type ExamChange, exam } from '../../toolkit.ts';
import { those } from '../algorithm/cast.ts';
import { model, type PaxosState, startWith } from './model.ts';

const FOUR = startWith(3, 4);

function quorums(promises: number, accepts: number): Pick<ExamChange, 'says' | 'lines' | 'start'> {
  return {
    start: FOUR,
    says: `A proposer sends Accept once ${promises} of the 4 acceptors have promised, and decides once ${accepts} have accepted.`,
    lines: `rule enough-promises "promises >= ${promises}"\nrule enough-accepts "accepts >= ${accepts}"`,
  };
}

const OVERLAP =
  'The proof of Paxos needs only that each set of promises shares an acceptor with each set of acceptances. Here 3 + 2 > 4, so it does (Flexible Paxos).';
const ONLY_REFUSES =
  'The acceptor only refuses more than before. A refused message could as well have been lost, and Paxos is safe under any loss.';

const unsafe: readonly ExamChange[] = [
  {
    says: 'If several promises report a value, the proposer takes the first report that arrives.',
    lines: 'rule keeps-report "kept = none"',
    why: 'The first report may be of an old ballot, while a later ballot has chosen another value.',
    brokenBy: [
      'start P1: A1 A2',
      'Accept 1.P1: A1',
      'start P2: A2 A3',
      'Accept 1.P2: A2 A3',
      'start P3: A1 A2',
      'Accept 1.P3: A1 A2',
    ],
  },
  {
    says: 'An acceptor accepts a proposal unless it has accepted one with a higher ballot, whatever it has promised.',
    lines: 'rule may-accept "ballot >= accepted"',
    why: 'An old Accept can succeed after a higher ballot has heard that nothing is accepted.',
    brokenBy: ['start P1: A1 A2', 'start P2: A1 A2', 'Accept 1.P1: A1 A2', 'Accept 1.P2: A1 A2'],
  },
  {
    says: 'An acceptor promises any ballot that is not below its accepted one, and stores it as its promise.',
    lines: 'rule may-promise "ballot >= accepted"',
    why: 'A late Prepare lowers the promise, so a lower ballot can succeed behind the back of a higher one.',
    brokenBy: ['start P2: A1 A2', 'start P1: A1 A2', 'Accept 1.P1: A1 A2', 'Accept 1.P2: A1 A2'],
  },
  {
    says: 'Only Prepare raises an acceptor’s promise. Accept no longer does.',
    lines: 'rule accept-promises "false"',
    why: 'An acceptor that missed the Prepare can go back to a lower ballot, and so forget the chosen value.',
    brokenBy: [
      'start P1: A1 A2',
      'start P2: A1 A2',
      'Accept 1.P2: A2 A3',
      'Accept 1.P1: A3',
      'start P3: A1 A3',
      'Accept 1.P3: A1 A3',
    ],
  },
  {
    says: 'An acceptor writes only its accepted proposal to disk. After a restart, that ballot is also its promise.',
    lines: 'rule keeps-promise "false"',
    why: 'After a restart, the acceptor accepts a ballot that it has promised to refuse.',
    brokenBy: ['start P1: A1 A2', 'start P2: A2 A3', 'restart A2', 'Accept 1.P1: A1 A2', 'Accept 1.P2: A2 A3'],
  },
  {
    says: 'An acceptor writes only its promise and its value to disk. After a restart, it takes the promise as the value’s ballot.',
    lines: 'rule stored-accept "promised"',
    why: 'An old value comes back with a high ballot, and outranks the chosen one.',
    brokenBy: [
      'start P1: A1 A2',
      'Accept 1.P1: A1',
      'start P2: A2 A3',
      'Accept 1.P2: A2 A3',
      'start P3: A1',
      'restart A1',
      'start P1: A1 A2',
      'Accept 2.P1: A1 A2',
    ],
  },
  {
    ...quorums(2, 2),
    why: 'The two acceptors that promise need not include one of the two that have accepted.',
    brokenBy: ['start P1: A1 A2', 'Accept 1.P1: A1 A2', 'start P2: A3 A4', 'Accept 1.P2: A3 A4'],
  },
];

const safe: readonly ExamChange[] = [
  { ...quorums(3, 2), why: OVERLAP },
  { ...quorums(2, 3), why: OVERLAP },
  {
    says: 'An acceptor that has accepted a proposal refuses every later Accept. It still answers Prepare as before.',
    lines: 'rule may-accept "ballot >= promised and accepted = none"',
    why: `${ONLY_REFUSES} But a split vote now blocks it for good.`,
  },
  {
    says: 'An acceptor accepts a proposal only if its ballot equals the promised one, and refuses a higher one too.',
    lines: 'rule may-accept "ballot = promised"',
    why: ONLY_REFUSES,
  },
];

export const changes = exam<PaxosState>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['agreement'],
  model: {
    ...model,
    note: `${model.note} It decides once enough acceptors have accepted its current ballot.`,
    actions: (run, taken) => [
      ...model.actions(run, taken),
      ...those('acceptor', run.scenario.processes).map((id) => restartAction(run, id)),
    ],
  },
  changes: [...unsafe, ...safe],
});
