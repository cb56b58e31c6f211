/** The state of a broker's replica, and what leader and follower both do with it. */
import { PersistentVector, type ProcessId, present, rulesOver } from '../../toolkit.ts';
import { firstPartition } from './controller.ts';
import type { Log, LogRecord } from './log.ts';
import type { Fetch, Partition } from './messages.ts';
import { isController, type KafkaInput, type Settings, settingsOf } from './options.ts';

/** What the leader knows of a follower. */
export interface Progress {
  /** Its latest fetch in this epoch. The offset says how much of the log it has. */
  readonly fetch: Fetch | null;
  /** That fetch waits for news. */
  readonly isWaiting: boolean;
  /** The leader's log end at its last answer: a follower that gets there has caught up. */
  readonly target: number | null;
  /** It has not caught up for `replica.lag.time.max.ms`. */
  readonly isLate: boolean;
}

/** An acknowledgement that waits for the high watermark to pass `offset`. */
export interface PendingAck {
  readonly client: ProcessId;
  readonly request: number;
  readonly offset: number;
}

export interface Replica {
  readonly settings: Settings;
  readonly controller: ProcessId;
  readonly brokerEpoch: number;
  readonly partition: Partition;
  readonly log: Log;
  /** The end of what is on disk. */
  readonly flushed: number;
  /**
   * It restarted with an empty disk, and has not heard from the controller since. Kafka tells by the missing file of a
   * clean shutdown. The flag is stored, so that a second crash does not hide the loss.
   */
  readonly hasLostDisk: boolean;
  /** The end of the records that it knows to be committed. */
  readonly highWatermark: number;
  /** Follower: it has finished truncating for this leader. */
  readonly isMatched: boolean;
  /** Leader: where its epoch starts. */
  readonly epochStart: number;
  readonly followers: Readonly<Record<ProcessId, Progress>>;
  /** Leader: the in-sync replicas that it has asked the controller for. */
  readonly proposed: readonly ProcessId[] | null;
  readonly pending: readonly PendingAck[];
}

export const rule = rulesOver(({ settings }: Replica) => settings.rules, {
  inSync: ['number', 'the number of in-sync replicas', ({ partition }) => partition.isr.length],
  needed: ['number', 'the option min.insync.replicas', ({ settings }) => settings.minIsr],
  ends: ['list', 'the log ends of the in-sync replicas'],
  watermark: ['number', 'this broker’s high watermark'],
  logEnd: ['number', 'the end of this broker’s log'],
  fetched: ['number', 'the offset that the follower asks for'],
  epochStart: ['number', 'the offset at which the leader’s epoch starts', ({ epochStart }) => epochStart],
  leaderEpochEnd: ['number', 'the end of the epoch in the leader’s log'],
  myEpochEnd: ['number', 'the end of the epoch in the follower’s log'],
});

/** The fields that last for one leader epoch. */
export const NEW_EPOCH = { isMatched: false, epochStart: 0, followers: {}, proposed: null, pending: [] };

export function createReplica(input: KafkaInput): Replica {
  const settings = settingsOf(input);
  const first = firstPartition(settings.brokers);
  const isFirstStart = input.incarnation === 0;
  return {
    settings,
    controller: present(input.processes.find(isController), 'controller'),
    brokerEpoch: input.incarnation,
    // After a restart it does nothing until the controller has registered it.
    partition: isFirstStart ? first : { ...first, leader: null, partitionEpoch: -1 },
    log: PersistentVector.empty(),
    flushed: 0,
    hasLostDisk: !isFirstStart && input.stable === undefined,
    highWatermark: 0,
    ...NEW_EPOCH,
    isMatched: isFirstStart,
  };
}

type Stored = Pick<Replica, 'log' | 'flushed' | 'highWatermark' | 'hasLostDisk'>;

export function storedOf({ log, flushed, highWatermark, hasLostDisk }: Replica): Stored {
  return { log: log.take(flushed), flushed, highWatermark: Math.min(highWatermark, flushed), hasLostDisk };
}

export function appended(state: Replica, records: readonly LogRecord[]): Replica {
  const log = records.reduce((longer, record) => longer.push(record), state.log);
  const interval = state.settings.options['flush.messages'];
  const isDue = interval > 0 && log.length - state.flushed >= interval;
  return { ...state, log, flushed: isDue ? log.length : state.flushed };
}
