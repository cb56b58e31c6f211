/** What producers, consumers, brokers and the controller say to each other. */
import { type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import { type EpochEnd, type LogRecord, valuesOf, valuesText } from './log.ts';

/** The controller's metadata. Every change raises `partitionEpoch`, and every election `leaderEpoch`. */
export type Partition = {
  readonly leader: ProcessId | null;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  /** The in-sync replicas. */
  readonly isr: readonly ProcessId[];
  /** Brokers whose session has run out. They can neither lead nor join the in-sync replicas. */
  readonly fenced: readonly ProcessId[];
  /** How often each broker has restarted. */
  readonly brokerEpochs: Readonly<Record<ProcessId, number>>;
};

/** An answer repeats these, so that the follower can tell a stale one. */
type FetchPosition = { readonly leaderEpoch: number; readonly brokerEpoch: number; readonly fetchOffset: number };
export type Fetch = FetchPosition & {
  /** The epoch of the follower's last record. */
  readonly lastFetchedEpoch: number | null;
  /** Null until the follower has matched its log with this leader's. */
  readonly highWatermark: number | null;
};
type FetchResponse = FetchPosition & {
  readonly records: readonly LogRecord[];
  readonly highWatermark: number;
  readonly divergingEpoch: EpochEnd | null;
};
type Request = { readonly request: number };
type Refusal = Request & {
  readonly error: 'NOT_LEADER_OR_FOLLOWER' | 'NOT_ENOUGH_REPLICAS';
  readonly leader: ProcessId | null;
};
type Heartbeat = {
  readonly brokerEpoch: number;
  /** The latest that the broker knows; -1 after a restart. */
  readonly partitionEpoch: number;
  /**
   * Whether the broker's log is whole after a restart: it flushes every record, and has kept its disk. Before the first
   * restart nobody reads it, and traces have true for `flush.messages` 0 and 1.
   */
  readonly isFlushed: boolean;
};

function fetchedCaption({ records, highWatermark, divergingEpoch }: FetchResponse): string {
  if (divergingEpoch !== null) return `epoch ${divergingEpoch.epoch} ends at ${divergingEpoch.endOffset}`;
  return records.length === 0 ? `watermark ${highWatermark}` : `copy ${valuesText(valuesOf(records))}`;
}

export const messages = {
  Produce: message<Request & { readonly key: string; readonly value: string }>({
    caption: ({ value }) => `produce ${value}`,
  }),
  ProduceResponse: message<Request & { readonly offset: number }>({ reply: true, caption: () => 'ack' }),
  ConsumerFetch: message<Request & { readonly fetchOffset: number }>({
    caption: ({ fetchOffset }) => `read from ${fetchOffset}`,
  }),
  ConsumerFetchResponse: message<Request & { readonly values: readonly string[]; readonly nextOffset: number }>({
    reply: true,
    caption: ({ values }) => (values.length === 0 ? 'nothing new' : `got ${valuesText(values)}`),
  }),
  ErrorResponse: message<Refusal>({
    reply: true,
    caption: ({ error }) => (error === 'NOT_ENOUGH_REPLICAS' ? 'too few in sync' : 'not leader'),
  }),
  Fetch: message<Fetch>({
    tone: 'following',
    caption: ({ fetchOffset }) => `fetch from ${fetchOffset}`,
    routine: ({ fetchOffset, highWatermark }) => fetchOffset === highWatermark,
  }),
  FetchResponse: message<FetchResponse>({
    reply: true,
    tone: 'leading',
    caption: fetchedCaption,
    routine: ({ records, divergingEpoch }) => records.length === 0 && divergingEpoch === null,
  }),
  BrokerHeartbeat: message<Heartbeat>({ caption: () => 'heartbeat', routine: () => true }),
  AlterPartition: message<Pick<Partition, 'partitionEpoch' | 'isr'>>({
    tone: 'seeking',
    caption: ({ isr }) => `${isr.length} in sync?`,
  }),
  LeaderAndIsr: message<Partition>({
    title: 'Leader and ISR',
    tone: 'seeking',
    caption: ({ leader, leaderEpoch, isr }) =>
      leader === null ? 'no leader' : `epoch ${leaderEpoch}, ISR of ${isr.length}`,
  }),
  Metadata: message<Request>({ caption: () => 'who leads?', routine: () => true }),
  MetadataResponse: message<Pick<Partition, 'leader' | 'leaderEpoch'>>({
    reply: true,
    caption: ({ leader, leaderEpoch }) => (leader === null ? 'no leader' : `leader of epoch ${leaderEpoch}`),
    routine: () => true,
  }),
};

export type Epoch = { readonly epoch: number };
/** Records from `offset` on. */
export type Records = { readonly offset: number; readonly values: readonly string[] };
export type Answered = Records & Epoch & { readonly client: ProcessId };
export type Isr = { readonly isr: readonly ProcessId[] };
/** Where the leader comes from: the in-sync replicas, the eligible leader replicas, or neither. */
export type Election = 'isr' | 'elr' | 'unclean';
export type Elected = Epoch & { readonly leader: ProcessId; readonly from: Election };

export const steps = {
  lead: (who: ProcessId, { epoch }: Epoch) => `${who} starts to lead in epoch ${epoch}`,
  append: (who: ProcessId, { offset, values }: Records & Epoch) =>
    `${who} appends ${valuesText(values)} at offset ${offset}`,
  replicate: (who: ProcessId, { offset, values }: Records) => `${who} copies ${valuesText(values)} to offset ${offset}`,
  watermark: (who: ProcessId, { offset }: Epoch & { readonly offset: number }) =>
    `${who} moves its high watermark to ${offset}`,
  acknowledge: (who: ProcessId, { values, client }: Answered) =>
    `${who} acknowledges ${valuesText(values)} to ${client}`,
  serve: (who: ProcessId, { values, client }: Answered) => `${who} hands ${valuesText(values)} to ${client}`,
  refuse: (who: ProcessId, { value, isr, min }: Isr & { readonly value: string; readonly min: number }) =>
    `${who} refuses ${value}: ${isr.length} in sync, ${min} needed`,
  truncate: (who: ProcessId, { offset, values }: Records) =>
    `${who} truncates its log at offset ${offset} and drops ${valuesText(values)}`,
  match: (who: ProcessId, { epoch }: Epoch) => `${who} takes its log to match the leader’s of epoch ${epoch}`,
  propose: (who: ProcessId, { isr }: Isr) => `${who} proposes ${listOf(isr)} as the in-sync replicas`,
  isr: (who: ProcessId, { isr }: Isr) => `${who} records as in sync: ${listOf(isr) || 'nobody'}`,
  fence: (who: ProcessId, { broker }: { readonly broker: ProcessId }) => `${who} fences ${broker}`,
  refuseRegistration: (who: ProcessId, { broker }: { readonly broker: ProcessId }) =>
    `${who} refuses to register ${broker}, whose old session still lasts`,
  elect: (who: ProcessId, { leader, epoch }: Elected) => `${who} elects ${leader} for epoch ${epoch}`,
};

export type KafkaEvent = EventsOf<typeof messages>;
export type Of<Type extends KafkaEvent['type']> = Extract<KafkaEvent, { type: Type }>;
export const { send, step, stepAt, stepsIn, lastStep, payloadAt } = vocabularyOf(messages, steps);
