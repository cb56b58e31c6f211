/** What has become of the records: the figure, the sentences and the outcome agree on it. */
import { listOf } from '../../../core/base/words.ts';
import { type ProcessId, statesIn, type Trace, type TrueTime, type World } from '../../../core/sim/define.ts';
import { broker } from '../algorithm/broker.ts';
import { stepsIn } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';

/** The broker that began to lead last. It may be down by now. */
export function latestLeader(world: World, trace: Trace): Replica | undefined {
  const [latest] = stepsIn('lead', trace, { latest: 4 }).sort((a, b) => b.detail.epoch - a.detail.epoch);
  const replicas = statesIn(broker, world);
  return replicas.find(({ settings }) => settings.id === latest?.process) ?? replicas[0];
}

export interface ExposedRecord {
  readonly value: string;
  readonly offset: number;
  readonly epoch: number;
  readonly broker: ProcessId;
  readonly at: TrueTime;
}

/** The records that were acknowledged, or given to a consumer. */
export function exposedRecords(
  how: 'acknowledge' | 'serve',
  trace: Trace,
  latest = Infinity,
): readonly ExposedRecord[] {
  return stepsIn(how, trace, { latest }).flatMap(({ process, at, detail: { values, offset, epoch } }) =>
    values.map((value, index) => ({ value, offset: offset + index, epoch, broker: process, at })),
  );
}

/** Why a broker lacks a record, by the last thing that it did with it. */
export function howLost(
  process: ProcessId,
  { offset, value }: ExposedRecord,
  trace: Trace,
): 'truncated' | 'crashed' | 'never had' {
  const lastOf = (name: 'append' | 'replicate' | 'truncate') =>
    stepsIn(name, trace, { process }).findLast(({ detail }) => detail.values[offset - detail.offset] === value)?.id ??
    -1;
  const stored = Math.max(lastOf('append'), lastOf('replicate'));
  return stored < 0 ? 'never had' : lastOf('truncate') > stored ? 'truncated' : 'crashed';
}

/** A retry may have put a record at another offset. */
export function missingFrom({ log }: Replica, records: readonly ExposedRecord[]): readonly ExposedRecord[] {
  const moved = records.filter(({ offset, value }) => log.get(offset)?.value !== value);
  const newestEpoch = new Map(moved.length === 0 ? [] : log.slice(0).map(({ value, epoch }) => [value, epoch]));
  return moved.filter(({ value, epoch }) => (newestEpoch.get(value) ?? -1) <= epoch);
}

/** `b`, `b and c`, `b, c and 4 more`. */
export function namesOf(records: readonly { readonly value: string }[]): string {
  return listed([...new Set(records.map(({ value }) => value))]);
}

export function listed(values: readonly string[]): string {
  return listOf(values.length > 3 ? [...values.slice(0, 2), `${values.length - 2} more`] : values);
}
