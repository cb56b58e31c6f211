/** What clients were promised. */

import { bilingual } from '#language';
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { PersistentVector } from '../../../core/base/persistent-vector.ts';
import { broken } from '../../../core/sim/define/finding.ts';
import type { EventId, LiveWorld, Monitor } from '../../../core/sim/define.ts';
import { describeCommand } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { contextOf, electionIn } from './finding.ts';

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

function begin(promises: Promises, world: LiveWorld, operation: number): Promises {
  const { client } = world.asked(operation);
  const number = (promises.begun.get(client) ?? 0) + 1;
  return {
    begun: promises.begun.set(client, number),
    requests: promises.requests.set(operation, number),
    acknowledged: promises.acknowledged,
    term: promises.term,
  };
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
