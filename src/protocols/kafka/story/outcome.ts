/** How a run ends for producers and consumers: records lost, doubled, waiting or safe. */

import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  operationWork,
  type RunSoFar,
  statesIn,
  type Trace,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { damageCount } from '../../common/request-words.ts';
import { isUp, serviceWork } from '../../common/store-work.ts';
import { broker } from '../algorithm/broker.ts';
import { controller } from '../algorithm/controller.ts';
import { isSameRecord, type LogRecord } from '../algorithm/log.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { type Replica, storedOf } from '../algorithm/replica.ts';
import { type ExposedRecord, exposedRecords, latestLeader, missingFrom, namesOf } from './records.ts';
import { outageOf } from './work.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, verdicts } = run;
  const leader = latestLeader(world, trace);
  if (leader === undefined) return undefined;
  const isBroken = verdicts.some(({ holds }) => holds === false);
  if (isBroken) return undefined;
  const isLeading = leader.partition.leader === leader.settings.id;
  const gone = lostRecords(leader, world, trace);
  if (gone.length > 0) {
    const loss =
      new Set(gone.map(({ value }) => value)).size === 1
        ? `Record ${namesOf(gone)} was acknowledged and is lost.`
        : `Records ${namesOf(gone)} were acknowledged and are lost.`;
    const wiped = leader.settings.brokers.find((id) => gone.some(({ at }) => at <= wipedAt(run, id)));
    return harm(
      'Acked, but lost',
      loss,
      joined([whyLost(leader, gone, trace), wiped && `${wiped} has also lost its disk.`]),
    );
  }
  const vanished = isLeading ? missingFrom(leader, exposedRecords('serve', trace)) : [];
  if (vanished.length > 0)
    return harm(
      'Read, but lost',
      `The log has lost ${namesOf(vanished)}.`,
      'A leader had already sent that to a consumer.',
    );
  const records = leader.log.slice(0);
  const offsets = new Map(records.map((record, offset) => [idOf(record), offset]));
  const doubled = records.filter((record, offset) => offsets.get(idOf(record)) !== offset);
  if (doubled.length > 0)
    return harm(
      'A duplicate',
      `The log has more than one copy of ${namesOf(doubled)}.`,
      'With idempotence off, Kafka allows that.',
    );
  const sent = producedIn(trace);
  const absent = sent.filter((record) => !offsets.has(idOf(record)));
  const dropped = absent.filter(
    ({ send }) => ![...world.flights, ...world.undelivered].some((flight) => flight.send === send),
  );
  if (
    leader.settings.options.acks === '0' &&
    dropped.length > 0 &&
    isLeading &&
    !world.processes.some(({ id, status }) => id === leader.settings.id && status === 'paused')
  )
    return harm(
      'Lost unnoticed',
      `The log lacks ${namesOf(dropped)}.`,
      'The producer never finds out: acks=0 allows that.',
    );
  const safe = 'No acknowledged record is lost.';
  const waiting = [...records.slice(leader.highWatermark), ...absent];
  if (waiting.length > 0) return { result: 'open', text: `The run ends with ${namesOf(waiting)} not committed.`, safe };
  if (records.length === 0) return { result: 'open', text: 'No record was produced.' };
  const copies = survivingLogs(world).filter(({ log }) => isSameRecord(log.get(records.length - 1), records.at(-1)));
  const settled = `Every record is committed, on ${count(copies.length, 'broker')}.`;
  return {
    result: 'fine',
    title: 'Nothing is lost',
    safe,
    text: `${settled} None is lost or doubled.`,
    phrases: { settled },
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), serviceWork(world, outageOf(world))];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const leader = latestLeader(world, trace);
  const partition = statesIn(controller, world)[0]?.partition;
  if (leader === undefined || partition === undefined) return [];
  const kept = new Set(leader.log.slice(0).map(idOf));
  const absent = leader.settings.options.acks === '0' ? producedIn(trace).filter((one) => !kept.has(idOf(one))) : [];
  const lost = new Set([...lostRecords(leader, world, trace), ...absent].map(({ value }) => value));
  return [
    damageCount('missing records', lost.size),
    damageCount('duplicates in the log', leader.log.length - kept.size),
    { name: 'The elected leader at the end', text: partition.leader ?? 'nobody' },
    { name: 'The in-sync set at the end', text: listOf(partition.isr) || 'empty' },
  ];
}

/** A leader that has restarted without its unflushed records may yet be replaced by a broker that has them. */
function lostRecords(leader: Replica, world: World, trace: Trace): readonly ExposedRecord[] {
  const { id } = leader.settings;
  const acknowledged = exposedRecords('acknowledge', trace);
  if (leader.partition.leader === id && isUp(world, id)) return missingFrom(leader, acknowledged);
  const nowhere = survivingLogs(world).reduce((rest, one) => missingFrom(one, rest), acknowledged);
  return [...new Set([...(leader.partition.leader === id ? missingFrom(leader, acknowledged) : []), ...nowhere])];
}

/** A broker that is down has only what it had flushed. */
function survivingLogs(world: World): readonly Replica[] {
  return statesIn(broker, world).map((one) =>
    withStatus(world, 'crashed', [one.settings.id]).length > 0 ? { ...one, ...storedOf(one) } : one,
  );
}

function harm(title: string, fault: string, reason: string): OutcomeTelling {
  return { result: 'harm', title, text: joined([fault, reason]), phrases: { fault } };
}

function whyLost({ settings }: Replica, lost: readonly ExposedRecord[], trace: Trace): string {
  const { acks, 'unclean.leader.election.enable': allowsUnclean } = settings.options;
  if (acks === '1') return 'acks=1 allows that: the leader waits for no follower.';
  const isUnclean = stepsIn('elect', trace).some(
    ({ detail }) => detail.from === 'unclean' && lost.some(({ epoch }) => epoch < detail.epoch),
  );
  if (allowsUnclean && isUnclean) return 'An unclean election allows that, even with acks=all.';
  return settings.options['flush.messages'] > 1
    ? 'Even acks=all allows that if brokers lose power before they flush.'
    : '';
}

type Produced = Pick<LogRecord, 'producer' | 'sequence' | 'value'>;

function idOf({ producer, sequence }: Produced): string {
  return `${producer} ${sequence}`;
}

function producedIn(trace: Trace): readonly (Produced & { readonly send: number })[] {
  const produced = [];
  for (let send = 0; send < trace.length; send += 1) {
    const payload = trace.kind(send) === 'send' ? payloadAt('Produce', trace, send) : undefined;
    if (payload !== undefined)
      produced.push({
        send,
        producer: trace.lanes[trace.lane(send)] ?? '',
        sequence: payload.request,
        value: payload.value,
      });
  }
  return produced;
}
