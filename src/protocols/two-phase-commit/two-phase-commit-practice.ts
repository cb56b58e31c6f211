import { decision, fieldOf, type Given, type QuestionKind, type Setting } from '../../core/questions/practice.ts';
import { atTimeout, type Coordinator, coordinatorAnswer, mayForget } from './algorithm/coordinator.ts';
import { type Database, peerAnswer, votesYes } from './algorithm/database.ts';
import type { Of } from './algorithm/messages.ts';
import { whenInDoubt } from './algorithm/participant.ts';
import { hasEnoughVotes, voteAborts, voteCounts } from './algorithm/voting.ts';

function settingsWith(operations: string): readonly Setting[] {
  return ['processes=3', 'processes=4', 'processes=5', 'processes=4\nset S3 vote=no'].map((cast) => ({
    text: `two-phase-commit duration=1.2s ${cast}\nnetwork delay=10..60ms loss=8% duplicate=15%\n${operations}`,
    faults: ['crash', 'slow'],
  }));
}

const settings = settingsWith('@0s C1 write x=a');

const ANSWERS = { commit: 'commit', abort: 'abort', none: 'nothing yet' };

function votesOf({ participants, yes }: Coordinator): Given {
  return { 'databases in all': participants.length, 'yes votes so far': yes.join(', ') || null };
}

function confirmedBy({ participants, unconfirmed }: Coordinator): readonly string[] {
  return participants.filter((id) => !unconfirmed[0]?.by.includes(id));
}

function standingOf({ prepared, decided }: Database, txn: number | undefined): Given {
  const decision = decided.get(String(txn));
  return decision === undefined
    ? { 'its vote': prepared?.txn === txn ? 'yes' : 'not yet given', decision: 'not known' }
    : { decision };
}

export const kinds: readonly QuestionKind[] = [
  decision<Database, Of<'Prepare'>>({
    id: 'vote',
    isRetired: true,
    title: 'Voting',
    settings,
    on: 'Prepare',
    rules: [votesYes],
    asks: (database) => `Does ${database} vote yes?`,
    why: {
      yes: 'It can promise to commit. From now on it must wait for the decision.',
      no: 'A yes is a promise to commit if it is told to. It cannot keep that if it cannot write, or has aborted already.',
    },
    where: ({ before, event }) =>
      before.prepared === null && before.decided.get(String(event.payload.txn)) !== 'commit',
    knows: ({ before, event, facts }) => ({
      'can carry out the write': facts.willing ?? null,
      decision: before.decided.get(String(event.payload.txn)) ?? null,
    }),
  }),
  decision<Coordinator, Of<'Vote'>>({
    id: 'decide',
    title: 'Deciding',
    settings: settingsWith('@0s C1 write x=a\n@0s C1 write x=b'),
    on: 'Vote',
    rules: [voteCounts, voteAborts, hasEnoughVotes],
    asks: () => 'What does the coordinator do?',
    why: {
      commit: 'This is the last yes that was missing.',
      abort: 'A commit needs a yes from every database, so one no decides.',
      wait: 'A commit needs a yes from every database in this very transaction, and it does not have them all.',
    },
    takes: { commit: 'commit', abort: 'abort', wait: 'wait' },
    counted: ({ yes }) => yes,
    knows: ({ before }) => ({ 'current transaction': before.txn, ...votesOf(before) }),
    carries: ({ event: { payload } }) => ({ transaction: payload.txn, vote: payload.yes }),
    answer: ({ events }) => fieldOf(events, 'decide', 'outcome') ?? 'wait',
  }),
  decision<Coordinator>({
    id: 'vote-timeout',
    isRetired: true,
    title: 'A vote is missing',
    settings,
    rules: [atTimeout],
    asks: () => 'The coordinator times out while it waits for votes. What does it do?',
    why: 'The missing vote may be a no. Nobody has committed yet, so an abort is safe.',
    takes: { commit: 'commit', abort: 'abort', none: 'wait for ever' },
    where: ({ before }) => before.yes.length > 0,
    knows: ({ before }) => votesOf(before),
  }),
  decision<Database>({
    id: 'in-doubt',
    isRetired: true,
    title: 'The decision is missing',
    settings,
    rules: [whenInDoubt],
    asks: (database) => `${database} times out. What does it do?`,
    why: 'The coordinator may have decided either way, and told the others. This is why two-phase commit can block.',
    takes: { commit: 'commit', abort: 'abort', ask: 'ask for the decision' },
    knows: ({ before }) => standingOf(before, before.prepared?.txn),
  }),
  decision({
    id: 'coordinator-answer',
    title: 'The coordinator is asked',
    settings,
    note: 'The coordinator writes only commits to its disk.',
    on: 'AskOutcome',
    rules: [coordinatorAnswer],
    asks: () => 'A database asks for the decision. What can the coordinator answer, without making a new decision?',
    why: {
      commit: 'It has kept the record for just this case.',
      abort: 'A commit stays on record while any database is in doubt. So no record means abort.',
      none: 'The missing votes may still come, and the coordinator may still commit.',
    },
    takes: ANSWERS,
    knows: ({ facts }) => ({
      'still waits for votes': facts.collecting ?? null,
      'record on disk': facts.hasRecord ? 'commit' : null,
    }),
  }),
  decision<Database, Of<'AskOutcome'>>({
    id: 'peer-answer',
    isRetired: true,
    title: 'A database is asked',
    settings,
    on: 'AskOutcome',
    rules: [peerAnswer],
    asks: (database) => `Another database asks for the decision. What does ${database} answer?`,
    why: {
      commit: 'It knows the decision, so the other need not wait for the coordinator.',
      abort: 'It has aborted, or has not voted and aborts now. Either way, nobody can commit.',
      none: 'It is in doubt too, and knows no more than the one that asks.',
    },
    takes: ANSWERS,
    knows: ({ before, event }) => standingOf(before, event.payload.txn),
  }),
  decision<Coordinator>({
    id: 'forget',
    isRetired: true,
    title: 'Forgetting a commit',
    settings,
    on: 'Ack',
    rules: [mayForget],
    asks: () => 'May the coordinator now delete its record of the commit?',
    why: {
      yes: 'Every database has the decision now, so none is in doubt.',
      no: 'A database may still ask. Without the record, the coordinator would answer “abort”.',
    },
    where: ({ before }) => before.unconfirmed.length === 1,
    counted: confirmedBy,
    knows: ({ before }) => ({
      'databases in all': before.participants.length,
      'Ack so far from': confirmedBy(before).join(', ') || null,
    }),
  }),
];
