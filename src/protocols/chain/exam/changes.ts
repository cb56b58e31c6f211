/** Changes of chain replication that somebody might propose. */

import { type ExamAction, type ExamChange, exam } from '../../toolkit.ts';
import { actions } from './actions.ts';
import { joiningActions } from './joining.ts';
import { model, READS_AT_ONCE, startWith } from './model.ts';
import type { ChainState } from './state.ts';

const SERVERS = 'S1,S2,S3';
const HEAD_REPLIES = startWith(SERVERS, 'head');
const JOIN_WITH_OLD_COPY = ['crash S3', 'copy S3', 'append S2', 'join S3'];

const unsafe: readonly ExamChange[] = [
  {
    says: 'All reads go to the head, which has every committed update. The tail still confirms the updates.',
    lines: 'rule serves-reads "position = 1"',
    why: 'A read can show an update that only the head has. If the head crashes, a later read misses it.',
    brokenBy: ['append S1', 'read', 'crash S1', 'read'],
  },
  {
    says: 'To relieve the tail, all reads go to its predecessor, if it has one.',
    lines: 'rule serves-reads "position = max(1, servers - 1)"',
    why: 'A read can show an update that the tail lacks. The update is lost if all servers before the tail crash.',
    brokenBy: ['append S2', 'read', 'crash S1', 'crash S2', 'read'],
  },
  {
    start: HEAD_REPLIES,
    says: 'The ack starts as soon as a majority of the chain has the update. The head confirms the update when the ack arrives.',
    lines: 'rule commits "position > servers / 2"',
    why: 'Reads ask only the tail, which is not in that majority. So a read can miss a confirmed update.',
    brokenBy: ['append S2', 'ack S1', 'read'],
  },
  {
    says: 'Clients resend unanswered updates anyway. So a server with a new successor simply goes on with the next new update.',
    lines: 'rule gets-missing "false"',
    why: 'An update that was lost with the middle server leaves a gap in the history of its successor.',
    brokenBy: ['append S2', 'crash S2', 'append S3'],
  },
  {
    says: 'Every tail answers reads at once, without catching up. It either was in the chain before, or has copied the old tail’s data.',
    lines: 'rule caught-up "true"',
    why: 'The old tail can commit an update after the copy is made. The new tail then answers without it.',
    brokenBy: [...JOIN_WITH_OLD_COPY, 'read'],
  },
  {
    says: 'A restarted server joins right behind the head, and catches up from there. Crashes are handled as before.',
    lines: 'rule join-position "2"',
    why: 'Its copy may be older than its successor’s data. If the head crashes before it catches up, the new head lacks a committed update.',
    brokenBy: [...JOIN_WITH_OLD_COPY, 'crash S1'],
  },
];

const safe: readonly ExamChange[] = [
  {
    start: HEAD_REPLIES,
    says: 'The head, not the tail, confirms an update, when the ack arrives. Meanwhile the tail already shows the update to readers.',
    lines: '',
    why: 'An update still takes effect when the tail has it, which is between its call and its answer. A later answer is like a slow message.',
  },
  {
    says: 'After a crash, the tail answers reads at once, even with updates that were never acknowledged. Only a server that has rejoined must first catch up.',
    lines: READS_AT_ONCE,
    why: 'This tail has all that any earlier tail has shown or confirmed. All servers before it have its updates too, so no further crash can undo what it shows.',
  },
];

export const changes = exam<ChainState>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['update-propagation', 'linearizable'],
  promise: 'In one epoch, each server’s list is a prefix of its predecessor’s. Reads and updates are linearizable.',
  model: {
    ...model,
    start: () => startWith(SERVERS),
    note: 'One server never crashes, but nobody knows which. A crashed one is removed at once. A restarted server copies the tail’s data, and later joins at the end. Each new chain is an epoch, in which a server catches up with its predecessor before it answers reads.',
    actions: (run, taken) =>
      [...actions(run, taken), ...joiningActions(run)].map(
        (action): ExamAction => ({
          ...action,
          play(to) {
            const says = action.play(to);
            // Linearizability depends on the answers that clients have got.
            run.deliverAll({ type: 'Reply' });
            return says;
          },
        }),
      ),
  },
  changes: [...unsafe, ...safe],
});
