/** How a run ends: who had the lock, and whether a holder lost it. */
import { say, type Words } from '#say';
import { countStaleReads } from '../../common/store-work.ts';
import type { OutcomeTelling, ProcessId, RunSoFar, Trace, World } from '../../toolkit.ts';
import { count, eventsOfKind, joined, listOf, separated } from '../../toolkit.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isUpToDate } from '../algorithm/server.ts';
import { isHolder, pingInterval } from '../algorithm/session.ts';
import { hasExpired } from '../algorithm/tree.ts';
import { clientsIn, newestTree } from './overview.ts';

/** More names would make the sentence too long. */
const MAX_NAMES = 5;

export function outcome(world: World, { trace }: RunSoFar): OutcomeTelling {
  const losers = listOf(evicted(world, trace));
  if (losers) {
    const plain = say`${losers} lost the lock in the middle of the work.`;
    const text = say`${plain} A session can expire although its client is alive.`;
    return { result: 'allowed', text, plain, assumes: [pingInterval, isUpToDate] };
  }
  if (trace.operations.length === 0) return { result: 'open', text: 'No client has asked for anything.' };
  const holders = stepsIn('acquire', trace).flatMap(({ process, detail }) => (detail.isAgain ? [] : process));
  const wakes = trace.steps('wake').length;
  const text = joined([
    holders.length > 0 && say`The lock went to ${holdersText(holders)}.`,
    tellExpiredOrphan(trace) ?? (wakes > 0 && say`That took ${count(wakes, 'notification')}.`),
    countStaleReads(trace) > 0 && 'A read missed the latest write, which ZooKeeper allows.',
    trace.steps('read').length > 0 && 'No session read an older value than it had seen.',
  ]);
  return { result: 'fine', text: text || 'Every operation got an answer.', assumes: [isUpToDate] };
}

/** The clients whose sessions expired while they lived and had the lock. */
export function evicted(world: World, trace: Trace): readonly ProcessId[] {
  const tree = newestTree(world);
  const expiries = new Map(
    stepsIn('expire', trace).flatMap(({ id, detail }) => detail.nodes.map((node) => [node, id])),
  );
  const late = stepsIn('release', trace).filter(({ id, detail }) => (expiries.get(detail.node) ?? id) < id);
  const told = stepsIn('disconnect', trace).filter(
    ({ detail }) => detail.wasHolder && detail.reason === 'session expired',
  );
  const unaware = clientsIn(world).filter(
    (one) => one.status !== 'crashed' && isHolder(one) && hasExpired(tree, one.id, one.session),
  );
  return [...new Set([...[...late, ...told].map(({ process }) => process), ...unaware.map(({ id }) => id)])];
}

function holdersText(all: readonly ProcessId[]): Words {
  if (all.length > MAX_NAMES) return say`${count(new Set(all).size, 'client')}, ${all.length} times in all`;
  return separated(
    all.map((id, place) => (id === all[place - 1] ? say`${id} again` : id)),
    ', then ',
  );
}

/** A client knows its node from the reply to the create, or by its unique id. */
export function knownNodes(trace: Trace): ReadonlySet<string> {
  const answers = eventsOfKind(trace, 'receive').map((id) => payloadAt('Reply', trace, id)?.answer);
  return new Set([
    ...answers.flatMap((answer) => (answer?.type === 'created' ? answer.node : [])),
    ...stepsIn('recover', trace).map(({ detail }) => detail.node),
  ]);
}

function tellExpiredOrphan(trace: Trace): Words | undefined {
  const known = knownNodes(trace);
  for (const { detail } of stepsIn('expire', trace)) {
    const orphan = detail.nodes.find((node) => !known.has(node));
    if (orphan)
      return say`${detail.client} never knew of owning ${orphan}, but the session’s expiry deleted it, so it no longer blocks the queue.`;
  }
  return undefined;
}
