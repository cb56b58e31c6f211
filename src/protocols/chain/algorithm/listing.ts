/** The two algorithms as the page lists them, the usual mistakes in each rule, and their flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { isLongEnough, isTimedOut, joinPosition, storesFirst } from './control.ts';
import { answerVersion, hasLease, isCaughtUp, isClean, readVersion, servesReads } from './reads.ts';
import { commits, getsMissing, isCurrentEpoch, isInOrder, isNewRequest, resends, waitsForCommit } from './updates.ts';

const writes = [
  section(
    'Terms and assumptions',
    'The servers form a chain. The first is the head, and the last is the tail. An update is dirty at a server until that knows it to be committed, and then clean.',
    'A control plane of one or more controllers decides who is in the chain. Each new chain has a higher number, its epoch.',
    'A lease is the control plane’s promise to keep a server in the chain for a limited time.',
  ),
  section(
    'When the head gets a write',
    offer(isNewRequest, { leftOut: 'true' }),
    'If so, the head makes it an update with the next sequence number, stores it and passes it on.',
    offer(waitsForCommit, { leftOut: 'false' }),
  ),
  section(
    'When an update arrives',
    offer(isCurrentEpoch, { leftOut: 'true' }),
    offer(isInOrder, { leftOut: 'true' }),
    'If both hold, the server stores it as dirty and passes it on. An early update waits for its turn.',
    offer(commits, {
      mistakes: {
        'Commit at the second server': 'position >= min(2, servers)',
        'Commit at a majority': 'position > servers / 2',
      },
    }),
  ),
  section(
    'When a server waits for an ack',
    offer(resends, { leftOut: 'false' }),
    'An ack makes its updates clean, and goes on up the chain.',
    'Then the head answers the client. In the chain replication paper the tail does: that is reply=tail.',
  ),
];

const mayAnswer = [offer(isCaughtUp, { leftOut: 'true' }), offer(hasLease, { leftOut: 'true' })];

const repairs = [
  section(
    'When the control plane checks the heartbeats',
    'Its answer to a heartbeat renews the lease of a server in the chain.',
    offer(isTimedOut, { leftOut: 'false', mistakes: { 'Do not wait for the lease to end': 'silence > lease / 2' } }),
    offer(isLongEnough, { mistakes: { 'Keep at least two servers': 'remaining >= 2' } }),
    'If the chain would be too short, the silent servers stay in it until they return or another server joins.',
    offer(joinPosition, { mistakes: { 'Join as the head': '1' } }),
    offer(storesFirst, { leftOut: 'false' }),
  ),
  section(
    'When a server learns of a new chain',
    offer(getsMissing, { leftOut: 'false' }),
    'A new tail then commits all that it has. Clients repeat their unanswered requests.',
  ),
];

export const chainListing = [
  ...writes,
  section(
    'When a client reads',
    offer(servesReads, { leftOut: 'true', mistakes: { 'Read at the head': 'position = 1' } }),
    ...mayAnswer,
    'If all three hold, the server answers with its newest value. Otherwise the read waits, or is sent elsewhere.',
  ),
  ...repairs,
];

export const craqListing = [
  ...writes,
  section(
    'When any server gets a read',
    ...mayAnswer,
    'A server has the versions of each object. Those that are not acknowledged yet are dirty.',
    offer(readVersion, { mistakes: { 'Serve the last clean version': 'clean' } }),
    offer(isClean, { leftOut: 'true' }),
    'If so, it answers at once. Otherwise it asks the tail which version is committed.',
    offer(answerVersion, {
      mistakes: { 'Answer with the newest version': 'newest', 'Answer with the last clean version': 'clean' },
    }),
  ),
  ...repairs,
];

const PAPER = 'van Renesse, Schneider 2004';

/** `breaks` is what the flaw's run breaks, all of it. */
export const chainFlaws = defineFlaws([
  {
    id: 'reply-from-head',
    title: 'The head answers at once',
    rule: 'A write is answered only when the tail has it.',
    source: `${PAPER}, §3`,
    changes: { 'waits-for-commit': 'false' },
    breaks: ['acknowledged-survives', 'linearizable'],
  },
  {
    id: 'no-resend',
    title: 'Do not send updates again',
    rule: 'After a crash in the middle, the new successor is sent the updates that it lacks.',
    source: `${PAPER}, §3`,
    changes: { 'gets-missing': 'false' },
    breaks: ['update-propagation', 'in-process', 'acknowledged-survives', 'linearizable'],
  },
  {
    id: 'accept-stale-epoch',
    title: 'Accept updates of an old epoch',
    rule: 'A server refuses messages of an older epoch than its own.',
    source: `${PAPER}, §3`,
    changes: { 'current-epoch': 'true' },
    breaks: ['acknowledged-survives', 'linearizable'],
  },
  {
    id: 'no-lease',
    title: 'Answer reads without a lease',
    rule: 'A server answers reads only while it has a lease from the control plane.',
    source: 'Gray, Cheriton: Leases, 1989',
    changes: { 'has-lease': 'true' },
    breaks: ['linearizable'],
  },
  {
    id: 'two-configurations',
    title: 'Announce a chain before it is agreed',
    rule: 'The control plane announces a chain only when it is on disk, or in the logs of a majority.',
    source: `${PAPER}, §3`,
    changes: { 'stores-first': 'false' },
    breaks: ['one-chain-an-epoch', 'acknowledged-survives'],
  },
]);

/** CRAQ has one rule more. */
export const craqFlaws = defineFlaws([
  {
    id: 'serve-dirty',
    title: 'Serve dirty versions',
    rule: 'A server with a dirty version asks the tail which one is committed.',
    source: 'Terrace, Freedman 2009, §2.3',
    changes: { 'is-clean': 'true' },
    breaks: ['linearizable'],
  },
  // Reads go round the chain here, and in that run none of them meets what is missing.
  ...chainFlaws.map((flaw) =>
    flaw.id === 'no-resend' ? { ...flaw, breaks: flaw.breaks.filter((claim) => claim !== 'linearizable') } : flaw,
  ),
]);
