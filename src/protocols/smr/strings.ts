/** What state machine replication says about a run (docs/dev/translating.md). Titles, claims, options and flaws are in the definition. */
import { say, type Words } from '#say';
import { listOf } from '../toolkit.ts';

export const done = 'done';
export const resultIs = (result: string) => `is ${result}`;
export const forward = (command: string) => `forward ${command}`;
export const oneEntry = (index: number, command: string) => `entry ${index}: ${command}`;
export const entries = (first: number, last: number) => `entries ${first}–${last}`;
export const after = (index: number) => `after ${index}?`;
export const appends = (who: string, command: string, index: number) =>
  `${who} puts ${command} at index ${index} of the log`;
export const applies = (who: string, replayed: boolean, index: number, command: string) =>
  `${who} ${replayed ? 'replays' : 'applies'} index ${index}: ${command}`;
export const alreadyApplied = (who: string, command: string, index: number) =>
  `${who} takes ${command} at index ${index} for a repeat, and skips it`;
export const givesUp = (who: string) => `${who} gives up; whether its command takes effect stays unknown`;

export const appliedBadge = (count: number) => `applied ${count}`;
export const log = 'log';
export const entryCount = (count: number) => `${count} entries`;
export const applied = 'applied';
export const changedAt = (value: string, time: string) => `${value}, changed at ${time}`;

export const sameState = 'same log, same state';
export const lastSent = 'last sent';
export const anotherOrder = 'another order: another state';
export const sequencer = 'sequencer';
export const logIndex = 'log index';
export const behind = (count: number) => `${count} entries behind`;
export const valueAt = (value: string, time: string) => `${value} at ${time}`;
export const state = 'state';
export const anotherState = 'same log, but another state';

export const emptyState = 'an empty state';

export const indexGiven = (index: number) => `Entry ${index}`;
export const replay = 'The log is replayed';
export const retrySkipped = 'A retry is skipped';
export const replicasAgree = 'The same state';
export const replicasDiffer = 'The replicas differ';
export const appliedTwice = 'Applied twice';
export const appliesAgain = (process: string, command: string, index: number) =>
  say`A request is repeated, and ${process} applies ${command} again at index ${index}. The client wanted it done only once.`;
export const appliesAnother = (process: string, command: string, index: number, other: string, theirs: string) =>
  say`${process} applies ${command} at index ${index}, where ${other} applied ${theirs}. The order is no longer the same.`;
export const readsOwnClock = (process: string) =>
  say`${process} reads its own clock while it applies a command. The same log now gives a different state.`;
export const putsAtIndex = (process: string, command: string, index: number) =>
  say`${process}, the sequencer, puts ${command} at index ${index}. That is its place for every replica.`;
export const changesNothing = (process: string, command: string, index: number) =>
  say`${process} gets ${command} a second time. It has applied that request before, so at index ${index} it changes nothing.`;
export const replays = (process: string, index: number) =>
  say`${process} restarts with an empty memory. It replays its log from index 1 to ${index}: that restores its state.`;
export const allAgree = (state: Words) =>
  say`The sequencer has put the commands in one order. Every running replica applies them in that order, so all have ${state}.`;

export const differsFromItself = (process: string, count: number) =>
  `${process} has applied the same ${count} entries as itself before its restart, and has another state`;
export const differsFrom = (process: string, count: number, other: string) =>
  `${process} has applied the same ${count} entries as ${other}, and has another state`;
export const otherCommand = (index: number, process: string, command: string, other: string, theirs: string) =>
  `at index ${index} ${process} applies ${command} and ${other} ${theirs}`;
export const takesEffectTwice = (process: string, command: string, index: number) =>
  `${process} lets ${command} take effect a second time, at index ${index}`;
export const allInSameState = () => 'At the end all replicas are up and in the same state.';
export const behindAtEnd = (names: string) => `Behind at the end: ${names}.`;
export const fallsBehind = (process: string, count: number) =>
  say`${process} is ${count} entries behind. Its state is old but not wrong: the sequencer had the same state at that index.`;
export const titleBehind = (process: string) => `${process} is behind`;
export const sequencerIsDown = (process: string) =>
  say`${process}, the sequencer, is down. No new command gets an index, so the clients must wait.`;
export const noSequencer = 'No sequencer';
export const ignoresEntry = (process: string, index: number, missing: number) =>
  say`${process} gets entry ${index} but lacks entry ${missing}. It ignores the message: entries must be applied in order.`;
export const titleGap = 'A gap in the log';
export const isOutdated = (process: string, command: string, index: number) =>
  say`${process} skips ${command} at index ${index}: it is not newer than that client’s last command.`;

export const lackEntries = (names: readonly string[], count: number) =>
  say`${listOf(names)} ${count === 1 ? 'lacks' : 'lack'} part of the log.`;
export const haveWholeLog = (names: readonly string[], count: number) =>
  say`${listOf(names)} ${count === 1 ? 'has' : 'have'} applied the whole log.`;
export const entriesSpread = 'No running replica stays behind.';
export const nothingIsOrdered = 'Without the sequencer, no new command gets an index.';
export const sequencerRan = 'The sequencer was in service.';
export const endsDifferently = 'The replicas end in different states.';
export const longestLag = 'The longest wait of a replica for an entry';
export const longestStop = 'The longest time without a sequencer';
export const needsSequencer = (process: string, sequencer: string) =>
  say`${process} waits for entries from ${sequencer}, the sequencer.`;
export const entriesLost = 'A disk was lost, and no replica’s log has all the entries that were appended.';
export const lostCount = 'The number of entries that the sequencer loses';
export const reusesIndex = (process: string, command: string, index: number) =>
  say`${process}, the sequencer, puts ${command} at index ${index}. It has lost its old log and counts from 1 again.`;
export const replayed = 'replayed from disk';
export const beforeCrash = (time: string) => `before the crash: at ${time}`;
export const otherTime = (stamp: string, stored: string) => `entry says ${stamp}, stores ${stored}`;
export const replaysWithClock = (process: string) =>
  say`${process} restarts and replays its log, but stores the time that its clock shows now. The same log gives a different state.`;

export const titleTaking = 'Taking entries';
export const asksTaking = (process: string) => `Does ${process} add these entries to its log?`;
export const whyTaking = 'Every replica must apply the same entries in the same order, so none may be skipped.';
export const skips = (process: string, command: string, index: number) =>
  say`${process} skips ${command} at index ${index}.`;
export const titleSkips = (process: string) => `${process} skips a command`;
export const staysDifferent = (process: string, sequencer: string) =>
  `${process} has no entry left to fetch, and has another state than ${sequencer}.`;

export const append = 'Append';
export const loseAReply = 'Lose a reply';
export const crashAReplica = 'Crash a replica';
export const deterministic = 'Deterministic commands';
export const applyInOrder = 'Apply in order';
export const skipDuplicates = 'Skip duplicates';

export const endsInSameState = (count: number) =>
  say`The log has ${count} ${count === 1 ? 'entry' : 'entries'}, and all replicas are up and in the same state.`;
export const sequencerNeedsDisk = (process: string) =>
  say`${process}, the sequencer, lost its disk, so it can give one index to two different commands.`;
export const fetchesMissed = (process: string, index: number) =>
  say`${process} has asked the sequencer for the entries that it missed. It applies them in order, up to index ${index}.`;
export const titleCatchesUp = (process: string) => `${process} catches up`;
export const cannotForward = (process: string, command: string, sequencer: string) =>
  say`${process} forwards ${command}, but cannot reach ${sequencer}. Only the sequencer can give a command its index.`;
export const titleCannotForward = 'The sequencer is out of reach';
export const waitsForNoReplica = (process: string) =>
  say`The sequencer orders commands alone, so the other replicas do not wait for ${process}.`;
export const fetchesLater = (process: string) =>
  say`${process} regularly asks the sequencer for entries that it lacks, and so catches up.`;
export const repeatIsHarmless =
  'A replica remembers each client’s last request, so a repeated command takes effect only once.';
export const knowsIndex = 'Each entry has its index, so a replica ignores an entry that it already has.';
export const fetchOnlyAsks = 'A catch-up request only asks for missing entries, so its timing cannot change the order.';
