/** What a scenario can choose. The settings have Kafka's names; the durations are far shorter than Kafka's. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  acks: {
    title: 'Acknowledge after',
    hint: 'When the leader acknowledges a record: once all in-sync replicas have it, once it has it itself (1), or never (0). With 0 the producer neither waits nor retries.',
    fallback: 'all',
    choices: ['all', '1', '0'],
  },
  'enable.idempotence': {
    title: 'Idempotent producer',
    hint: 'Whether the leader recognises a retry and appends its record only once. It needs acks=all. Left unset (auto), it is on with acks=all and off otherwise, as in Kafka’s Java producer.',
    fallback: 'auto',
    choices: ['auto', 'true', 'false'],
    needs: { option: 'acks', values: ['all'], refuses: 'true' },
  },
  'min.insync.replicas': {
    kind: 'integer',
    title: 'Minimum in sync',
    hint: 'With fewer in-sync replicas the high watermark stops, and acks=all is refused. At most all brokers count.',
    fallback: 1,
    min: 1,
    max: 15,
    ceiling: {
      of: (processes) => processes.filter((id) => !isController(id)).length,
      because: 'each broker holds one replica',
    },
  },
  'unclean.leader.election.enable': {
    title: 'Unclean election',
    hint: 'Whether any live broker may lead when no in-sync or eligible replica is up. Even if this is off, the last leader is elected once no replica is known to have all committed records.',
    fallback: false,
  },
  'flush.messages': {
    kind: 'integer',
    title: 'Flush after',
    hint: 'A broker writes its log to disk after this many records. A crash is a power failure: it loses the rest. With 0 it never flushes and relies on the other replicas, as Kafka does by default.',
    fallback: 0,
    min: 0,
    max: 1000,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isController(id)),
  },
  trustFlushedLogs: {
    title: 'Trust flushed logs',
    hint: 'Whether a broker with flush.messages=1 registers at once when it returns from a crash, and stays in sync or eligible. Under ZooKeeper, a follower that restarted quickly could stay in sync. Today’s Kafka waits for the old session to end, removes the broker, and has no such setting.',
    fallback: false,
  },
  'replica.lag.time.max.ms': {
    title: 'Longest lag',
    hint: 'How long a follower may stay behind before the leader has it removed from the in-sync replicas.',
    fallback: 500 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isController(id)),
  },
  'replica.fetch.wait.max.ms': {
    title: 'Fetch wait',
    hint: 'How long a fetch waits for news before the follower sends the next one.',
    fallback: 100 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isController(id)),
  },
  'broker.heartbeat.interval.ms': {
    title: 'Heartbeat',
    hint: 'How often a broker tells the controller that it is alive.',
    fallback: 100 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isController(id)),
  },
  'broker.session.timeout.ms': {
    title: 'Session timeout',
    hint: 'How long the controller waits for a heartbeat before it fences the broker.',
    fallback: 300 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isController),
  },
  ...CLIENT_OPTIONS,
});

export const SOURCE = 'Kafka documentation, Replication';

export type KafkaInput = ProcessInput<OptionsOf<typeof options>>;

/** The controller is told by its name: `K1`. */
export function isController(process: ProcessId): boolean {
  return process.startsWith('K');
}

export function brokersOf(processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes.filter((process) => !isController(process));
}

/** What each process keeps of its input. */
export interface Settings extends Pick<KafkaInput, 'id' | 'options' | 'rules'> {
  readonly brokers: readonly ProcessId[];
  readonly minIsr: number;
  readonly isIdempotent: boolean;
}

export function settingsOf({ id, options, rules, processes }: KafkaInput): Settings {
  const brokers = brokersOf(processes);
  const minIsr = Math.min(options['min.insync.replicas'], brokers.length);
  const isIdempotent = options.acks === 'all' && options['enable.idempotence'] !== 'false';
  return { id, options, rules, brokers, minIsr, isIdempotent };
}
