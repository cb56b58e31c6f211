/** External consistency, and the condition on clocks that it rests on. */
import type { Claim, EventId, LiveWorld, Situation, Step, TraceEvent } from '../../toolkit.ts';
import { broken, PersistentMap } from '../../toolkit.ts';
import { detailOf, type Interval, type Stamped, type steps } from '../algorithm/messages.ts';

interface Commit {
  readonly timestamp: number;
  readonly event: EventId;
  readonly name: string;
}

interface Transaction {
  /** The answered write with the highest timestamp when this one began; undefined: none. */
  readonly floor: Commit | undefined;
  readonly commit?: Commit;
  /** A server whose clock was off by more than ε has dealt with it: nothing is claimed about it. */
  readonly excused?: true;
}

interface Memory {
  /** By client: operations begun. A client numbers its requests as it begins them, restarts included. */
  readonly begun: PersistentMap<number>;
  /** By `C1/3`. */
  readonly transactions: PersistentMap<Transaction>;
  readonly floor: Commit | undefined;
}

export const externalConsistency: Claim<Memory> = {
  id: 'external-consistency',
  claim: 'A write that begins after another one is done has the higher timestamp, if no clock error exceeds ε.',
  source: 'Corbett et al. 2012, §4.1.2; Kleppmann, chapter 8, Synchronized clocks for global snapshots',
  on: ['invoke', 'respond', 'prepare', 'commit'],
  start: { begun: PersistentMap.empty(), transactions: PersistentMap.empty(), floor: undefined },
  observe(memory, world, event) {
    if (event.kind === 'invoke') return [begin(memory, world.asked(event.operation).client), undefined];
    if (event.kind === 'respond') return [answer(memory, world.asked(event.operation).client), undefined];
    const write = stampedIn(event);
    if (write === undefined) return [memory, undefined];
    const { timestamp, key, value } = write;
    const name = `${write.client}/${write.request}`;
    const transaction = memory.transactions.get(name) ?? { floor: undefined };
    const note = (more: Partial<Transaction>) => {
      return { ...memory, transactions: memory.transactions.set(name, { ...transaction, ...more }) };
    };
    if (isOff(event, world)) return [note({ excused: true }), undefined];
    if (detailOf('commit', event) !== undefined)
      return [note({ commit: { timestamp, event: event.id, name } }), undefined];
    const { floor } = transaction;
    if (floor === undefined || timestamp > floor.timestamp) return [memory, undefined];
    const message = `${name} (${key}=${value}) has timestamp ${timestamp}. ${floor.name} was done before it began, and has ${floor.timestamp}.`;
    return [memory, broken([floor.event, event.id], message)];
  },
  inapplicable: (_, { hasSeen }) => (hasSeen('beyond-epsilon') ? 'a clock is wrong by more than ε.' : undefined),
};

function stampedIn(event: TraceEvent): Stamped | undefined {
  return detailOf('prepare', event) ?? detailOf('commit', event);
}

function isOff({ clock = 0, at }: TraceEvent, world: LiveWorld): boolean {
  return Math.abs(clock - at) > Number(world.option('epsilon'));
}

function begin(memory: Memory, client: string): Memory {
  const number = (memory.begun.get(client) ?? 0) + 1;
  return {
    ...memory,
    begun: memory.begun.set(client, number),
    transactions: memory.transactions.set(`${client}/${number}`, { floor: memory.floor }),
  };
}

/** A client does one operation at a time. From now on whatever begins must get a higher timestamp. */
function answer(memory: Memory, client: string): Memory {
  const { commit, excused } = memory.transactions.get(`${client}/${memory.begun.get(client)}`) ?? {};
  if (commit === undefined || excused === true) return memory;
  return commit.timestamp > (memory.floor?.timestamp ?? -1) ? { ...memory, floor: commit } : memory;
}

/** Only the last few: older intervals are over. */
const KEPT = 8;

interface Waiting extends Interval {
  readonly process: string;
  readonly event: EventId;
}

/** Two servers stamp while either could be the earlier one: by the intervals alone nobody can say. */
export const overlapping: Situation<readonly Waiting[], Step<typeof steps, 'prepare'>> = {
  id: 'overlapping',
  title: 'Two intervals overlap: the clocks cannot tell which write was first',
  on: ['prepare'],
  start: [],
  observe(waiting, _world, step) {
    const { earliest, latest } = step.detail;
    const now: Waiting = { process: step.process, earliest, latest, event: step.id };
    const met = waiting.find(
      (one) => one.process !== now.process && one.earliest <= now.latest && now.earliest <= one.latest,
    );
    return [[...waiting, now].slice(-KEPT), met === undefined ? undefined : [met.event, step.id]];
  },
};

/** The promise about clocks is broken where a server reads one: what follows from it no longer does. */
export const beyondEpsilon: Situation<null> = {
  id: 'beyond-epsilon',
  title: 'A clock error exceeds ε',
  on: ['prepare', 'commit'],
  start: null,
  observe: (_, world, event) => [null, isOff(event, world) ? [event.id] : undefined],
};

/** Unlike the claim, it has no premise about clocks. Memory: the commit with the highest timestamp. */
export const wrongOrder: Situation<Omit<Commit, 'name'> | undefined, Step<typeof steps, 'prepare' | 'commit'>> = {
  id: 'wrong-order',
  title: 'A write that is stamped after another’s commit gets no higher timestamp',
  on: ['prepare', 'commit'],
  start: undefined,
  observe(highest, _, { id, name, detail: { timestamp } }) {
    if (highest !== undefined && timestamp <= highest.timestamp)
      return [highest, name === 'prepare' ? [highest.event, id] : undefined];
    return [name === 'commit' ? { timestamp, event: id } : highest, undefined];
  },
};
