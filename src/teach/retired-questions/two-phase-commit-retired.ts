import { decision, type Given, type QuestionKind } from '../../core/questions/practice.ts';
import { atTimeout, type Coordinator, mayForget } from '../../protocols/two-phase-commit/algorithm/coordinator.ts';
import { type Database, peerAnswer, votesYes } from '../../protocols/two-phase-commit/algorithm/database.ts';
import type { Of } from '../../protocols/two-phase-commit/algorithm/messages.ts';
import { whenInDoubt } from '../../protocols/two-phase-commit/algorithm/participant.ts';
import { ANSWERS, settings, votesOf } from '../../protocols/two-phase-commit/two-phase-commit-practice.ts';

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
  decision<Coordinator>({
    id: 'vote-timeout',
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
    title: 'The decision is missing',
    settings,
    rules: [whenInDoubt],
    asks: (database) => `${database} times out. What does it do?`,
    why: 'The coordinator may have decided either way, and told the others. This is why two-phase commit can block.',
    takes: { commit: 'commit', abort: 'abort', ask: 'ask for the decision' },
    knows: ({ before }) => standingOf(before, before.prepared?.txn),
  }),
  decision<Database, Of<'AskOutcome'>>({
    id: 'peer-answer',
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

export const releasedOrder = [
  'vote',
  'decide',
  'vote-timeout',
  'in-doubt',
  'coordinator-answer',
  'peer-answer',
  'forget',
];
