/** Changes of the marker rules. Some are asked twice, because they are safe on a one-way ring. */

import { type ExamAction, type ExamChange, exam, type HeldRun } from '../../toolkit.ts';
import { account } from '../algorithm/account.ts';
import type { Bank } from './bank.ts';
import { balanceAfter, channelName } from './bank.ts';
import { model, startWith } from './model.ts';

const RING = startWith('S1->S2,S2->S3,S3->S1');
const LINE = startWith('S1-S2,S2-S3');
const SHORTCUT = startWith('S1->S2,S2->S3,S3-S1');

const ONLY_INITIATORS = {
  says: 'Only an account that starts the snapshot records channels, and only until its first marker arrives.',
  lines: 'rule in-transit "markers = 0"',
};
const ONE_LOG = {
  says: 'An account keeps one log. It records every payment that arrives after it recorded its balance and before its last marker.',
  lines: 'rule in-transit "true"',
};
const ONE_CHANNEL = 'Here each account has one incoming channel, so its first marker is also its last.';

const unsafe: readonly ExamChange[] = [
  {
    ...ONLY_INITIATORS,
    start: SHORTCUT,
    why: 'S3 has two incoming channels. A marker on one makes it record, while a payment is still on the other.',
    brokenBy: ['start S1', 'pay S2 S3', 'deliver S1 S3', 'deliver all'],
  },
  {
    ...ONE_LOG,
    start: LINE,
    why: 'A payment behind a marker is still in its sender’s recorded balance. S2 counts it again while it waits for its other marker.',
    brokenBy: ['start S1', 'pay S1 S2', 'deliver S1 S2', 'deliver S1 S2', 'deliver all'],
  },
  {
    says: 'An account is done once it knows that a majority has recorded: itself, and the sender of one marker.',
    lines: 'rule finishes "markers >= 1"',
    start: LINE,
    why: 'S2 is done before S3 has recorded. A payment that S3 sends meanwhile is in neither balance, and in no channel.',
    brokenBy: ['start S1', 'deliver S1 S2', 'pay S3 S2', 'deliver all'],
  },
  {
    says: 'Every account begins to record its other incoming channels when its first marker arrives, and records no channel before.',
    lines: 'rule in-transit "not marked and markers > 0"',
    start: SHORTCUT,
    why: 'The initiator records its balance before any marker reaches it. It misses a payment that arrives in between.',
    brokenBy: ['start S1', 'pay S3 S1', 'deliver S3 S1', 'deliver all'],
  },
  {
    says: 'The marker travels round the ring as before, but the accounts record only their balances.',
    lines: 'rule in-transit "false"',
    why: 'The marker empties each channel before its receiver records, except the channel into the initiator.',
    brokenBy: ['start S1', 'pay S3 S1', 'deliver all'],
  },
  {
    says: 'An account records as before, but a background task sends its markers a little later.',
    lines: 'rule marker-delay "30ms"',
    why: 'A payment can leave after the balance is recorded, yet ahead of the marker. Then both recorded balances include it.',
    brokenBy: ['start S1', 'pay S1 S2', 'deliver S1 S2'],
  },
];

const safe: readonly ExamChange[] = [
  {
    ...ONLY_INITIATORS,
    why: `${ONE_CHANNEL} If that marker makes it record, the original also records its channel as empty.`,
  },
  { ...ONE_LOG, why: `${ONE_CHANNEL} The log holds exactly what the original records for that channel.` },
];

export const changes = exam<Bank>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['all-the-money', 'consistent-cut'],
  model: {
    ...model,
    start: () => RING,
    note: 'Any account that has not recorded yet may start the snapshot. Judge the change for these channels only.',
    actions: (run, taken) => [...model.actions(run, taken), ...lateMarkers(run)],
    show: ({ ledgers, channels }) => [
      {
        columns: [{ title: 'now' }, { title: 'recorded' }],
        rows: [
          ...ledgers.map(({ id, entries, recorded }) => ({ name: id, cells: [balanceAfter(entries), recorded] })),
          ...channels.map((one) => ({
            name: channelName(one),
            cells: [one.queue.join(', ') || 'empty', one.recorded],
          })),
        ],
      },
    ],
  },
  changes: [...unsafe, ...safe],
});

function lateMarkers(run: HeldRun): readonly ExamAction[] {
  return run.scenario.processes
    .filter((id) => run.stateOf(account, id).unsent.length > 0)
    .map((by) => ({
      id: `markers ${by}`,
      title: `${by} sends its markers`,
      by,
      play() {
        run.trigger(by, 'markers');
        return `${by} sends its markers.`;
      },
    }));
}
