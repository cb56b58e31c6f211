/** What has become of the records: the figure, the sentences and the outcome agree on it. */
import { say, type Words } from '#say';
import { isUp } from '../../common/store-work.ts';
import type { EventId, ProcessId, Trace, TrueTime, World } from '../../toolkit.ts';
import { eventsOfKind, listOf, statesIn, withStatus } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import type { LogRecord } from '../algorithm/log.ts';
import { lastStep, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { type Replica, storedOf } from '../algorithm/replica.ts';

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
    lastStep(name, trace, (one) => one.process === process && one.detail.values[offset - one.detail.offset] === value);
  const stored = Math.max(lastOf('append')?.id ?? -1, lastOf('replicate')?.id ?? -1);
  return stored < 0 ? 'never had' : (lastOf('truncate')?.id ?? -1) > stored ? 'truncated' : 'crashed';
}

/** A retry may have put a record at another offset. */
export function missingFrom({ log }: Replica, records: readonly ExposedRecord[]): readonly ExposedRecord[] {
  const moved = records.filter(({ offset, value }) => log.get(offset)?.value !== value);
  const newestEpoch = new Map(moved.length === 0 ? [] : log.slice(0).map(({ value, epoch }) => [value, epoch]));
  return moved.filter(({ value, epoch }) => (newestEpoch.get(value) ?? -1) <= epoch);
}

/** A leader that has restarted without its unflushed records may yet be replaced by a broker that has them. */
export function lostRecords(leader: Replica, world: World, trace: Trace): readonly ExposedRecord[] {
  const { id } = leader.settings;
  const acknowledged = exposedRecords('acknowledge', trace);
  if (leader.partition.leader === id && isUp(world, id)) return missingFrom(leader, acknowledged);
  const nowhere = survivingLogs(world).reduce((rest, one) => missingFrom(one, rest), acknowledged);
  return [...new Set([...(leader.partition.leader === id ? missingFrom(leader, acknowledged) : []), ...nowhere])];
}

/** A broker that is down has only what it had flushed. */
export function survivingLogs(world: World): readonly Replica[] {
  return statesIn(broker, world).map((one) =>
    withStatus(world, 'crashed', [one.settings.id]).length > 0 ? { ...one, ...storedOf(one) } : one,
  );
}

type Produced = Pick<LogRecord, 'producer' | 'sequence' | 'value'>;

export function idOf({ producer, sequence }: Produced): string {
  return `${producer} ${sequence}`;
}

export function producedIn(trace: Trace): readonly (Produced & { readonly send: EventId })[] {
  return eventsOfKind(trace, 'send').flatMap((send) => {
    const payload = payloadAt('Produce', trace, send);
    const producer = trace.lanes[trace.lane(send)] ?? '';
    return payload ? [{ send, producer, sequence: payload.request, value: payload.value }] : [];
  });
}

/** `b`, `b and c`, `b, c and 4 more`. */
export function namesOf(records: readonly { readonly value: string }[]): Words {
  return listed([...new Set(records.map(({ value }) => value))]);
}

export function listed(values: readonly string[]): Words {
  return listOf(values.length > 3 ? [...values.slice(0, 2), say`${values.length - 2} more`] : values);
}
