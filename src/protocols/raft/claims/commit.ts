/** Claims about what is committed, applied and acknowledged (Raft §5.4, figure 3). */

import { bilingual } from '#language';
import type { EventId, Finding, LiveWorld, Monitor, ProcessId, Step } from '../../toolkit.ts';
import { broken, PersistentMap, PersistentVector } from '../../toolkit.ts';
import { compactedIndex, hasEntry, termAt } from '../algorithm/log.ts';
import { describeCommand, detailOf, type steps } from '../algorithm/messages.ts';
import { configurationAt, configurationOf, isQuorum, isVoter } from '../algorithm/quorum.ts';
import * as strings from '../strings.ts';
import { contextOf, electionIn, leads } from './finding.ts';

interface Replicated {
  /** The highest index that was committed. */
  readonly highest: number;
  /** By index − 1: the event that put an entry there last, in any log. */
  readonly appended: PersistentVector<EventId>;
}

/** What a crashed process has written is on its disk still, and counts. */
export const committedOnMajority: Monitor<Replicated, Step<typeof steps, 'append' | 'commit'>> = {
  id: 'committed-on-majority',
  claim: 'An entry is committed only when it is in the logs of a majority.',
  type: 'safety',
  source: 'Raft §5.3, §5.4',
  on: ['append', 'commit'],
  start: { highest: 0, appended: PersistentVector.empty() },
  observe(memory, world, step) {
    const { process } = step;
    const { highest, appended } = memory;
    const { index } = step.detail;
    if (step.name === 'append') return [{ highest, appended: appended.set(index - 1, step.id) }, undefined];
    if (index <= highest) return [memory, undefined];
    const { processes } = world;
    const context = contextOf(world, process);
    const term = termAt(context.log, index);
    // Logs that agree on an entry agree on all before it (log matching), so the last one speaks for the others.
    const holders = processes.filter((other) => hasEntry(contextOf(world, other).log, index, term));
    // The leader went by its latest configuration, but may have appended the next one on committing.
    const inForce = configurationAt(context, index);
    if (isQuorum(inForce, holders) || isQuorum(configurationOf(context), holders))
      return [{ highest: index, appended }, undefined];
    const voters = processes.filter((other) => isVoter(inForce, other));
    const message = bilingual(strings.committedWithoutMajority, process, index, holders.join(' and '), voters.length);
    const written = appended.get(index - 1);
    const next = { highest: index, appended };
    return [next, broken(written === undefined ? [step.id] : [written, step.id], message)];
  },
};

interface Committed {
  readonly term: number;
  /** The leader that committed it first, its term then, and the event. */
  readonly leader: ProcessId;
  readonly by: number;
  readonly event: EventId;
}

interface Commitments {
  /** By index − 1. */
  readonly committed: PersistentVector<Committed>;
  /** By process: the event that made it leader last. */
  readonly elections: PersistentMap<EventId>;
}

export const leaderCompleteness: Monitor<Commitments> = {
  id: 'leader-completeness',
  claim: 'What is committed in a term is in the logs of the leaders of all later terms.',
  type: 'safety',
  source: 'Raft §5.4.3, figure 3',
  on: ['role', 'commit'],
  start: { committed: PersistentVector.empty(), elections: PersistentMap.empty() },
  observe(commitments, world, event) {
    const elected = electionIn(event);
    if (elected !== undefined) {
      const elections = commitments.elections.set(elected.process, event.id);
      return [{ ...commitments, elections }, atElection(commitments, world, elected, event.id)];
    }
    const { process } = event;
    const last = detailOf('commit', event)?.index;
    if (last === undefined || process === undefined) return [commitments, undefined];
    const context = contextOf(world, process);
    // A follower is only told what a leader has committed; 0 entries are new after a leader's restart.
    const known = commitments.committed.length;
    if (context.leader !== process || last <= known) return [commitments, undefined];
    let { committed } = commitments;
    for (let index = known + 1; index <= last; index += 1)
      committed = committed.push({
        term: termAt(context.log, index),
        leader: process,
        by: context.term,
        event: event.id,
      });
    const next = { ...commitments, committed };
    return [next, afterwards(next, world, known, context.term)];
  },
};

function atElection(
  { committed }: Commitments,
  world: LiveWorld,
  { process, term }: { readonly process: ProcessId; readonly term: number },
  event: EventId,
): Finding | undefined {
  const index = firstMissing(committed, world, process, term, 0);
  const entry = committed.get(index - 1);
  if (entry === undefined) return undefined;
  return broken(
    [entry.event, event],
    bilingual(strings.electedWithoutEntry, process, term, index, entry.term, entry.leader, entry.by),
  );
}

/** An old leader learns late of its majority: a later one that is in office already must have the entries too. */
function afterwards(
  { committed, elections }: Commitments,
  world: LiveWorld,
  known: number,
  term: number,
): Finding | undefined {
  for (const other of world.processes) {
    const later = contextOf(world, other).term;
    if (later <= term || !leads(world, other) || world.statusOf(other) === 'crashed') continue;
    const index = firstMissing(committed, world, other, later, known);
    const entry = committed.get(index - 1);
    if (entry === undefined) continue;
    return broken(
      [elections.get(other) ?? entry.event, entry.event],
      bilingual(strings.leadsWithoutEntry, entry.leader, index, entry.by, other, later),
    );
  }
  return undefined;
}

/** The first index above `from` that was committed before `term` and is not in the log of `process`; 0: none. */
function firstMissing(
  committed: PersistentVector<Committed>,
  world: LiveWorld,
  process: ProcessId,
  term: number,
  from: number,
): number {
  const { log } = contextOf(world, process);
  for (let index = Math.max(from + 1, compactedIndex(log)); index <= committed.length; index += 1) {
    const entry = committed.get(index - 1);
    if (entry !== undefined && entry.by < term && termAt(log, index) !== entry.term) return index;
  }
  return 0;
}

interface Applied {
  readonly term: number;
  readonly value: string;
  readonly process: ProcessId;
  readonly event: EventId;
}

/** Memory: by index − 1, what was applied there first. A process that restarts applies everything again, and must agree. */
export const stateMachineSafety: Monitor<PersistentVector<Applied>, Step<typeof steps, 'apply'>> = {
  id: 'state-machine-safety',
  claim: 'No two processes apply different entries at the same index, restarts included.',
  type: 'safety',
  source: 'Raft §5.4.3, figure 3',
  on: ['apply'],
  start: PersistentVector.empty(),
  observe(applied, _, step) {
    const { index, term } = step.detail;
    const value = step.detail.value ?? 'a no-op';
    const first = applied.get(index - 1);
    if (first === undefined)
      return [applied.set(index - 1, { term, value, process: step.process, event: step.id }), undefined];
    if (first.term === term && first.value === value) return [applied, undefined];
    const message = bilingual(
      strings.appliedDifferently,
      index,
      first.process,
      first.value,
      first.term,
      step.process,
      value,
      term,
    );
    return [applied, broken([first.event, step.id], message)];
  },
};

interface Acknowledged {
  /** With `request`, what entries of the log name it by. */
  readonly client: string;
  readonly request: number;
  readonly operation: number;
  readonly event: EventId;
  /** The latest term that had a leader when the answer came. */
  readonly term: number;
}

interface Promises {
  /** By client: operations begun. A client numbers its requests as it begins them, restarts included. */
  readonly begun: PersistentMap<number>;
  /** By operation: its request. */
  readonly requests: PersistentVector<number>;
  readonly acknowledged: PersistentVector<Acknowledged>;
  /** The latest term that had a leader so far. */
  readonly term: number;
}

/**
 * A write, cas or append that a client was answered `ok` must be in the log of every process that becomes leader
 * of a term later than all that had a leader when the answer came. That is sound: the leader that answered was
 * elected in one of those terms, so that its commitment binds all later ones (leader completeness). That it keeps
 * its place is what state machine safety says.
 */
export const acknowledgedSurvives: Monitor<Promises> = {
  id: 'acknowledged-survives',
  claim: 'A write that was acknowledged is in the log of every leader elected later.',
  type: 'safety',
  source: 'Raft §5.4, §8',
  on: ['invoke', 'respond', 'role'],
  start: {
    begun: PersistentMap.empty(),
    requests: PersistentVector.empty(),
    acknowledged: PersistentVector.empty(),
    term: 0,
  },
  observe(promises, world, event) {
    if (event.kind === 'invoke') return [begin(promises, world, event.operation), undefined];
    if (event.kind === 'respond') return [acknowledge(promises, world, event.operation, event.id), undefined];
    const elected = electionIn(event);
    if (elected === undefined) return [promises, undefined];
    const { process, term } = elected;
    const next = { ...promises, term: Math.max(promises.term, term) };
    const lost = firstLost(promises, world, process, term);
    if (lost === undefined) return [next, undefined];
    const { value = null, expected = null, ...asked } = world.asked(lost.operation);
    const text = describeCommand({ ...asked, value, expected, request: 0 });
    const message = bilingual(strings.acknowledgedLost, process, term, text, asked.client);
    return [next, broken([lost.event, event.id], message)];
  },
};

function begin({ begun, requests, acknowledged, term }: Promises, world: LiveWorld, operation: number): Promises {
  const { client } = world.asked(operation);
  const number = (begun.get(client) ?? 0) + 1;
  return { begun: begun.set(client, number), requests: requests.set(operation, number), acknowledged, term };
}

function acknowledge(promises: Promises, world: LiveWorld, operation: number, event: EventId): Promises {
  const { op, client, args } = world.asked(operation);
  if (op === 'read' || args !== undefined) return promises;
  const { begun, requests, acknowledged, term } = promises;
  const request = requests.get(operation) ?? 0;
  return { begun, requests, acknowledged: acknowledged.push({ client, request, operation, event, term }), term };
}

/** Looks at the whole log, but only when somebody is elected. */
function firstLost(
  { acknowledged, begun }: Promises,
  world: LiveWorld,
  process: string,
  term: number,
): Acknowledged | undefined {
  const { log } = contextOf(world, process);
  const there = new Map(begun.entries().map(([client, last]) => [client, new Uint8Array(last + 1)]));
  // A snapshot tells of each client's latest request only. That it has the earlier ones is state machine safety.
  for (const [client, { request }] of log.snapshot.sessions) there.get(client)?.fill(1, 0, request + 1);
  for (const { command } of log.entries.slice(0)) {
    const requests = command && there.get(command.client);
    if (command && requests) requests[command.request] = 1;
  }
  return acknowledged.slice(0).find((made) => made.term < term && there.get(made.client)?.[made.request] !== 1);
}
