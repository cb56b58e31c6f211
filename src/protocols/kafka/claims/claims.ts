/** What a partition promises, and when it promises nothing. */
import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step } from '../../toolkit.ts';
import { broken, own, PersistentMap, PersistentVector, situationAt, stateOf, undecided } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import { isDuplicate, isSameRecord, type Log, type LogRecord } from '../algorithm/log.ts';
import { steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';

function logOf(world: LiveWorld, process: ProcessId): Log {
  return stateOf(broker, world.snapshotOf(process))?.log ?? PersistentVector.empty();
}

/** A record that the leader of `epoch` has acknowledged, or handed to a consumer. */
interface Exposed {
  readonly record: LogRecord;
  readonly offset: number;
  readonly epoch: number;
  readonly event: EventId;
}

/** A leader with the log that it started with. */
interface Takeover {
  readonly process: ProcessId;
  readonly epoch: number;
  readonly log: Log;
  readonly event: EventId;
}

interface Survival {
  readonly exposed: PersistentVector<Exposed>;
  readonly newest: Takeover | null;
  /** The epoch of the latest unclean election, or 0. */
  readonly uncleanEpoch: number;
  /** A record was lost through an unclean election. */
  readonly isExcused: boolean;
}

type Loss = Exposed & { readonly leader: Takeover };
type SurvivalStep = Step<typeof steps, 'elect' | 'lead' | 'acknowledge' | 'serve'>;

const NOTHING_EXPOSED: Survival = {
  exposed: PersistentVector.empty(),
  newest: null,
  uncleanEpoch: 0,
  isExcused: false,
};

function lacks(leader: Takeover, { epoch, offset, record }: Exposed): boolean {
  return leader.epoch > epoch && !isSameRecord(leader.log.get(offset), record);
}

/** Finds the records that a later leader lacks, each once. An old leader can still expose one after the takeover. */
function track(memory: Survival, world: LiveWorld, event: SurvivalStep): readonly [Survival, readonly Loss[]] {
  const { epoch } = event.detail;
  if (event.name === 'elect')
    return [event.detail.from === 'unclean' ? { ...memory, uncleanEpoch: epoch } : memory, []];
  const log = logOf(world, event.process);
  if (event.name === 'lead') {
    const leader = { process: event.process, epoch, log, event: event.id };
    const newest = epoch > (memory.newest?.epoch ?? -1) ? leader : memory.newest;
    const all = memory.exposed.slice(0);
    const lost = all.filter((one) => lacks(leader, one));
    const exposed = lost.length === 0 ? memory.exposed : PersistentVector.of(all.filter((one) => !lacks(leader, one)));
    return [{ ...memory, newest, exposed }, lost.map((one) => ({ ...one, leader }))];
  }
  const { offset, values } = event.detail;
  let { exposed, newest } = memory;
  const lost: Loss[] = [];
  for (const [index, record] of log.slice(offset, offset + values.length).entries()) {
    const one = { record, offset: offset + index, epoch, event: event.id };
    if (newest !== null && lacks(newest, one)) lost.push({ ...one, leader: newest });
    else exposed = exposed.push(one);
  }
  return [{ ...memory, exposed }, lost];
}

function eventsOf({ event, leader }: Loss): readonly EventId[] {
  return event < leader.event ? [event, leader.event] : [leader.event, event];
}

const UNCLEAN = 'an unclean election lost records, and Kafka promises nothing across one.';
/** By the value of `acks`: why no acknowledged record is promised to survive. */
const WEAK_ACKS: Readonly<Record<string, string>> = {
  0: 'with acks=0 nothing is acknowledged, and the producer never learns of a loss.',
  1: 'with acks=1 only the leader has a record when it is acknowledged.',
};

function judge(verb: string): Claim<Survival, SurvivalStep>['observe'] {
  return (before, world, event) => {
    const [memory, lost] = track(before, world, event);
    if (lost.length === 0) return [memory, undefined];
    const loss = lost.find(({ epoch }) => epoch >= memory.uncleanEpoch);
    if (loss === undefined) return [{ ...memory, isExcused: true }, undecided(`Does not apply: ${UNCLEAN}`)];
    const { record, offset, leader } = loss;
    const message = `Record ${record.value} was ${verb} at offset ${offset}, but ${leader.process} leads epoch ${leader.epoch} without it.`;
    return [{ ...memory, isExcused: false }, broken(eventsOf(loss), message)];
  };
}

const judgeAcknowledged = judge('acknowledged');

export const acknowledgedSurvives: Claim<Survival, SurvivalStep> = {
  id: 'acknowledged-survives',
  claim: 'With acks=all and clean elections, every later leader has each acknowledged record.',
  source: SOURCE,
  on: ['elect', 'lead', 'acknowledge'],
  start: NOTHING_EXPOSED,
  observe: (memory, world, event) =>
    world.option('acks') === 'all' ? judgeAcknowledged(memory, world, event) : [memory, undefined],
  conclude(_, world) {
    const reason = own(WEAK_ACKS, String(world.option('acks')));
    return reason === undefined ? undefined : undecided(`Does not apply: ${reason}`);
  },
  inapplicable: ({ isExcused }, run) => own(WEAK_ACKS, String(run.option('acks'))) ?? (isExcused ? UNCLEAN : undefined),
};

export const consumedSurvives: Claim<Survival, SurvivalStep> = {
  id: 'consumed-survives',
  claim: 'With clean elections, every later leader has each record that a consumer was given.',
  source: SOURCE,
  on: ['elect', 'lead', 'serve'],
  start: NOTHING_EXPOSED,
  observe: judge('read'),
  inapplicable: ({ isExcused }) => (isExcused ? UNCLEAN : undefined),
};

/** It happens whether or not the settings promised anything. */
export const acknowledgedLost: Situation<Survival, SurvivalStep> = {
  id: 'acknowledged-lost',
  title: 'A new leader lacks an acknowledged record',
  on: ['lead', 'acknowledge'],
  start: NOTHING_EXPOSED,
  observe(before, world, event) {
    const [memory, [loss]] = track(before, world, event);
    return [memory, loss && eventsOf(loss)];
  },
};

export const uncleanElection = situationAt(steps, 'elect', {
  id: 'unclean-election',
  title: 'Unclean election: the new leader may lack committed records',
  when: ({ from }) => from === 'unclean',
});

/** Memory: by address, the events that sent the records. A reliable link would send a lost one again. */
export const recordDropped: Situation<PersistentMap<EventId>> = {
  id: 'record-dropped',
  title: 'With acks=0, a record is lost on its way to the leader',
  on: ['send', 'lost'],
  start: PersistentMap.empty(),
  observe(sent, world, event) {
    if (event.kind === 'send' && event.type === 'Produce' && world.option('acks') === '0')
      return [sent.set(event.message, event.id), undefined];
    const send = event.kind === 'lost' && world.transport === 'datagram' ? sent.get(event.message) : undefined;
    return [sent, send === undefined ? undefined : [send, event.id]];
  },
};

/** Memory: by producer, the highest sequence number appended. Only a record up to it needs a search of the log. */
export const duplicateRecord: Situation<Readonly<Record<ProcessId, number>>, Step<typeof steps, 'append'>> = {
  id: 'duplicate-record',
  title: 'The leader appends a record that its log already has',
  on: ['append'],
  start: {},
  observe(highest, world, { id, process, detail: { offset } }) {
    const log = logOf(world, process);
    const record = log.get(offset);
    if (record !== undefined && record.sequence > (highest[record.producer] ?? 0))
      return [{ ...highest, [record.producer]: record.sequence }, undefined];
    return [highest, isDuplicate(log, offset) ? [id] : undefined];
  },
};

interface Agreement {
  /** By epoch: its leader, with its log as it was last. */
  readonly leaders: PersistentMap<Takeover>;
  /** By follower: how much of its log was compared in its current epoch. */
  readonly compared: Readonly<Record<ProcessId, number>>;
}

/** It holds with every setting. A follower is compared from the moment it has finished truncating. */
export const logsAgree: Claim<Agreement, Step<typeof steps, 'lead' | 'append' | 'match' | 'watermark'>> = {
  id: 'logs-agree',
  claim: 'Below its high watermark, a follower that has finished truncating has the same records as its leader.',
  source: 'KIP-101; KIP-279',
  on: ['lead', 'append', 'match', 'watermark'],
  start: { leaders: PersistentMap.empty(), compared: {} },
  observe(memory, world, { id, name, process, detail: { epoch } }) {
    const state = stateOf(broker, world.snapshotOf(process));
    const leader = memory.leaders.get(String(epoch));
    if (state === undefined) return [memory, undefined];
    const { log, highWatermark } = state;
    if (name === 'lead' || name === 'append') {
      const leaders = memory.leaders.set(String(epoch), { process, epoch, log, event: leader?.event ?? id });
      return [{ ...memory, leaders }, undefined];
    }
    if (leader === undefined || leader.process === process) return [memory, undefined];
    for (let offset = name === 'match' ? 0 : (memory.compared[process] ?? 0); offset < highWatermark; offset += 1) {
      const [ours, theirs] = [log.get(offset), leader.log.get(offset)];
      if (isSameRecord(ours, theirs)) continue;
      const message = `At offset ${offset}, below its high watermark, ${process} has ${ours?.value}. The leader, ${leader.process}, has ${theirs?.value ?? 'nothing'}.`;
      return [memory, broken([leader.event, id], message)];
    }
    return [{ ...memory, compared: { ...memory.compared, [process]: highWatermark } }, undefined];
  },
};
