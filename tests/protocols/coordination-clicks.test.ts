/** Clicks on leases, transactions, locks and lookups get the right colour and a true story. */
import { expect, it } from 'vitest';
import { explainRun } from '../../src/node/api/explain.ts';
import { momentAt } from '../../src/story/moments/moment.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { tellWait } from '../../src/story/outcome/tell-account.ts';
import { runText, textOf } from '../support/gallery-run.ts';

const LEASE = 'lease/acquire-and-renew';
const TWO = 'two-phase-commit/all-vote-yes';
const THREE = 'three-phase-commit/all-vote-yes';
const runWith = (path: string, more: string) => runText(`${textOf(path)}\n${more}`);

it.each([
  [LEASE, '@632ms crash K1', 'allowed', /^No write succeeds after 1\.007 s\..*K1 is down\. No update is lost/],
  [LEASE, '@632ms crash S2', 'fine', /12 writes from S1/],
  [LEASE, '@1.1s wipe R1', 'allowed', /R1 lost its disk, and with it 2 updates/],
  [LEASE, '@640ms wipe K1\n@640ms crash S1', 'allowed', /S2 .* its write was taken for a copy/],
  [TWO, '@64ms crash S1', 'allowed', /^All 9 transactions aborted\..*S1, which was down/],
  [TWO, '@110ms crash T1', 'allowed', /Data are still locked.*T1 is down/],
  [TWO, '@2.9s wipe S1', 'allowed', /S1 has no record of it/],
  ['three-phase-commit/crash-after-precommit', '', 'allowed', /3 databases committed without the coordinator/],
  ['saga/all-steps-succeed', '@100ms crash S1', 'allowed', /^The order did not end.*S1 is down/],
  ['isolation/optimistic', '@51ms..91ms crash S1', 'allowed', /T1 was interrupted/],
  ['mutex/central-survives', '@135ms drop S1-S3.2', 'allowed', /old request of S1 blocks the queue of S3/],
  ['mutex/token-ring', '@150ms crash S3', 'allowed', /token is lost/],
  [
    'quorum-membership/one-opinion',
    '@2s crash S1\n@2s crash S2',
    'allowed',
    /^No node works after.*S1 and S2 are down/,
  ],
  ['rpc/synchronous', '@1.9s wipe S1', 'allowed', /3 confirmed payments are not in the ledger/],
  ['dns/walk', '@1ms crash root', 'allowed', /gave up on root, which was down/],
  ['truetime/commit-wait', '@1.5s wipe S1', 'allowed', /S1 lost its disk, and with it the committed write x=1/],
  ['mutex/central-survives', '@0s drop S3-S1.1', 'allowed', /answer of S3 was lost/],
  ['mutex/ricart-agrawala', '@0s drop S1-S3.1', 'allowed', /request to S3 was lost/],
  ['three-phase-commit/no-termination', '@500ms..600ms crash S1', 'allowed', /no database may take over/],
  ['rpc/broker-forgets', '@1.1s crash B1', 'allowed', /No queue holds them/],
])('%s with %j ends %s', (path, more, result, text) => {
  expect(outcomeOf(runWith(path, more))).toMatchObject({ result, text: expect.stringMatching(text) });
});

it.each([
  [LEASE, '@300ms trigger K1 timer=ttl', /43 ms after it was last granted/, /No renewal has come/],
  ['fencing/tokens-forgotten', '', /S2 reads with token 1/, /S2 has lost the lease/],
  ['two-phase-commit/one-votes-no', '@0s cut S3->T1', /no vote has come from S3/, /S3 voted no, so/],
  [TWO, '@110ms pause T1', /blocked: T1 is paused/, /T1 is down/],
  [THREE, '@0s drop T1-S2.2', /T1 has no ack from S2/, /Wrong: T1/],
  ['mutex/ricart-agrawala', '@40ms crash S2', /S2 crashes while it waits/, /so S2 waits/],
  ['quorum-membership/one-opinion', '@2.99s..3.36s pause S2', /may work again\./, /new member/],
  ['rpc/synchronous', '@0s duplicate C1-S1.1', /same key as an earlier one/, /retry/],
  [LEASE, '@700ms wipe K1\n@710ms pause S1', /S1 is paused/, /while it holds the lease/],
  [LEASE, '@629ms pause S1', /S1 wrote with token 1 before its pause/, /S1 writes/],
  [LEASE, '@667ms crash S1', /S1 asked to renew its lease before it crashed/, /S1 renews/],
  ['fencing/write-in-flight', '', /S1 sent a write with token 33 before it crashed/, /but writes/],
  ['lease/never-expires', '', /never expires/, /time limit/],
  ['isolation/write-skew', '@135ms crash C1', /C1 commits.*sent this before crashing/, /C2 sent this/],
  [
    'three-phase-commit/no-termination',
    '@500ms..600ms crash S1',
    /asks the others again/,
    /asks the others again.*is back/s,
  ],
])('%s with %j tells %s, not %s', (path, more, right, wrong) => {
  const run = runWith(path, more);
  const times = new Set(Array.from({ length: run.trace.length }, (_, id) => run.trace.at(id)));
  const told = [...times].map((at) => momentAt(run, at)?.text).join('\n');
  expect(told).toMatch(right);
  expect(told).not.toMatch(wrong);
});

it.each([
  [LEASE, '@632ms skew S1 by=-500ms', 'none', /monotonic clock/],
  ['lease/holder-dies', '', 'slower', /does not send “renew lease”.*ends its lease.*Client 2 .* token 2/],
  ['mutex/second-token', '@0s duplicate S3-S1.1', 'absorbed', /Without it, a claim would break/],
  ['fencing/never-expires', '@2.067s cut K1->S2', 'absorbed', /Without it, a claim would break/],
  ['lease/store-leader-dies', '', 'absorbed', /Lease store 3 is elected leader of the store/],
  ['isolation/side-by-side', '@288ms wipe S1', 'harm', /disk is lost/],
  ['saga/no-compensation', '@900ms wipe S1', 'harm', /disk is lost/],
  ['dns/change-seen-late', '@1.5s wipe auth', 'harm', /does not exist.*disk is lost instead of kept\.$/],
  [
    'rpc/consumer-down',
    '@900ms crash S1\n@1s wipe B1',
    'broken',
    /Request 2 of Client was confirmed by the broker and never consumed/,
  ],
  ['two-phase-commit/partition', '@140ms crash C1', 'none', /Client has nothing to do/],
])('%s with %j has the effect %s', (path, more, kind, text) => {
  expect(explainRun(runWith(path, more)).effects.at(-1)).toMatchObject({ kind, text: expect.stringMatching(text) });
});

it.each([
  ['lease/holder-dies', 'S2', 2100, /keeps for S1\. S1 is down/],
  ['two-phase-commit/coordinator-crashes', 'S1', 500, /must wait for the decision\. T1 is down/],
  ['isolation/lost-update', 'C2', 120, /lock on likes, held by C1/],
])('%s says what %s waits for at %d ms', (path, process, ms, text) => {
  expect(tellWait(runWith(path, ''), process, ms * 1000)?.toString()).toMatch(text);
});
