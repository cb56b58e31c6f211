/** The brokers' logs under each other, between the clients and the controller. */

import type { Card, Cell, ProcessState, Row, RunSoFar, Scene, Span, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, firstInMiddle, stateOf, statesIn } from '../../toolkit.ts';
import { broker } from '../algorithm/broker.ts';
import type { ClientMemory, SeenRecord } from '../algorithm/client.ts';
import { type Controller, controller } from '../algorithm/controller.ts';
import { firstCut } from '../algorithm/follower.ts';
import { hasEnoughInSync, readLimit } from '../algorithm/leader.ts';
import { isDuplicate, isSameRecord, type LogRecord, valuesOf, valuesText } from '../algorithm/log.ts';
import type { Of } from '../algorithm/messages.ts';
import { brokersOf, isController } from '../algorithm/options.ts';
import type { Replica } from '../algorithm/replica.ts';
import { exposedRecords, howLost, latestLeader, namesOf } from '../story/records.ts';

/** The most records that a card is given. */
const SHOWN = 40;

/** A log with one record past the high watermark, to ask the rules what they do with such a record. */
const UNCOMMITTED = { watermark: 0, logEnd: 1 };

interface Cluster {
  readonly control: Controller;
  readonly leader: Replica;
  /** The offset of each row's first cell. */
  readonly first: number;
  readonly showsEpochs: boolean;
  readonly missing: Span | undefined;
}

export function scene(world: World, run: RunSoFar): Scene {
  const { processes, clients, workload } = run.scenario;
  const [control] = statesIn(controller, world);
  const leader = latestLeader(world, run.trace);
  if (control === undefined || leader === undefined) return {};
  const first = Math.max(0, ...statesIn(broker, world).map(({ log }) => log.length - SHOWN));
  const showsEpochs = statesIn(broker, world).some(({ log }) => (log.get(log.length - 1)?.epoch ?? 0) > 0);
  const missing = control.partition.leaderEpoch > 0 ? missingSpan(leader, first, run.trace) : undefined;
  const consumers = clients.slice(1).filter((id) => workload.every(({ client, op }) => client !== id || op === 'read'));
  return {
    logs: {
      of: firstInMiddle(brokersOf(processes)),
      right: [...processes.filter(isController), ...consumers],
      ruler: 'offset',
      first,
      subscript: showsEpochs ? 'epoch' : undefined,
      line: {
        label: 'leader’s high watermark',
        before: leader.highWatermark,
        left: 'committed',
        right: consumers.length > 0 && readLimit(leader, UNCOMMITTED) === 0 ? 'hidden from consumers' : 'not committed',
      },
      at: { Fetch: 'fetchOffset', ...(world.processes.some(isToldToCut) ? {} : { FetchResponse: 'fetchOffset' }) },
    },
    cards: cardsOf(world, (process) => {
      if (process.client) return clientCardOf(process, run, leader);
      const replica = stateOf(broker, process.snapshot);
      return replica === undefined
        ? controllerCard(control)
        : brokerCard(replica, process.status === 'crashed', { control, leader, first, showsEpochs, missing });
    }),
    // A lone leader that lacks acknowledged records is in sync only by definition.
    groups: [
      {
        of: missing && control.partition.isr.length === 1 ? [] : control.partition.isr,
        label: 'in sync (ISR)',
        tone: 'leading',
      },
    ],
  };
}

/** Such an answer is about the end of an epoch, not about the offset that was fetched. */
function isToldToCut({ lastEvent, status }: ProcessState): boolean {
  // The type of an event names its payload.
  const answer = status === 'up' && lastEvent?.type === 'FetchResponse' && (lastEvent as Of<'FetchResponse'>);
  return answer && answer.payload.divergingEpoch !== null;
}

/** The empty places in the leader's log of records that were acknowledged. */
function missingSpan({ log, settings }: Replica, first: number, trace: Trace): Span | undefined {
  const lost = exposedRecords('acknowledge', trace, SHOWN).filter(({ offset }) => offset >= log.length);
  const last = lost.at(-1);
  if (last === undefined) return undefined;
  const names = namesOf(lost.filter(({ epoch }) => epoch === last.epoch));
  const labels = {
    truncated: `has cut off ${names}`,
    crashed: 'lost in a crash',
    'never had': `never got ${names}`,
  };
  return { from: log.length - first, to: last.offset + 1 - first, label: labels[howLost(settings.id, last, trace)] };
}

function controllerCard({ partition, elr, minIsr }: Controller): Card {
  if (partition.partitionEpoch === 0) return { role: 'elects leaders', idle: true };
  const rows = [
    { label: 'epoch', value: partition.leaderEpoch, stable: true },
    ...(minIsr > 1 ? elr.map((value) => ({ label: 'eligible', value, stable: true })) : []),
  ];
  return partition.leader === null
    ? { role: '', tone: 'fault', rows, note: 'no leader: offline' }
    : { role: '', tone: 'neutral', rows, idle: true };
}

/** Green below the leader's high watermark, and rust where a newer leader has something else. */
function logRow(state: Replica, isDown: boolean, cluster: Cluster): Extract<Row, { readonly cells: unknown }> {
  const { log, highWatermark, flushed, settings } = state;
  const { leader, first, showsEpochs } = cluster;
  const lookOf = (record: LogRecord, offset: number): Cell => {
    const theirs = leader.log.get(offset);
    if (isDown && offset >= flushed) return { style: 'struck' };
    if (!isSameRecord(record, theirs) || record.epoch !== theirs?.epoch) return { color: 'fault' };
    return offset < leader.highWatermark ? { color: 'leading', style: 'solid' } : { style: 'dashed' };
  };
  const cells = log.slice(Math.min(first, log.length)).map((record, index) => ({
    text: record.value,
    subscript: showsEpochs ? record.epoch : undefined,
    ...lookOf(record, first + index),
  }));
  const cutsThere = firstCut(state, UNCOMMITTED) === 0 && highWatermark >= first;
  const marks = cutsThere ? { 'the broker’s own high watermark': highWatermark - first } : undefined;
  const span = settings.id === leader.settings.id ? cluster.missing : undefined;
  return {
    label: 'log',
    cells: span ? [...cells, {}] : cells,
    marks,
    span,
    stable: settings.options['flush.messages'] === 1,
  };
}

function brokerCard(state: Replica, isDown: boolean, cluster: Cluster): Card {
  const { log, flushed, settings } = state;
  // For a running broker that never flushes, the row would only repeat its log.
  const unflushed = (isDown || settings.options['flush.messages'] > 0) && valuesText(valuesOf(log.slice(flushed)));
  const row = logRow(state, isDown, cluster);
  const others = unflushed ? [{ label: 'not on disk', value: unflushed }] : [];
  if (isDown) return { rows: [row, ...others] };
  const span = divergedSpan(state, cluster);
  return span
    ? { rows: [{ ...row, span }, ...others], tone: 'fault' }
    : { rows: [row, ...others], ...noteOf(state, cluster) };
}

/** The committed records that differ from the leader's, in a follower that takes its log to match. */
function divergedSpan(
  { log, highWatermark, partition, isMatched }: Replica,
  { leader, first }: Cluster,
): Span | undefined {
  const isFollowing = isMatched && partition.leaderEpoch === leader.partition.leaderEpoch;
  if (!isFollowing || leader.log.length < highWatermark) return undefined;
  const differs = log
    .slice(first, highWatermark)
    .map((record, index) => !isSameRecord(record, leader.log.get(first + index)));
  const from = differs.indexOf(true);
  return from < 0 ? undefined : { from, to: differs.lastIndexOf(true) + 1, label: 'logs differ' };
}

function noteOf(state: Replica, { control, leader }: Cluster): Card {
  const { partition, settings, log } = state;
  const leads = partition.leader === settings.id;
  if (leads && partition.leaderEpoch < control.partition.leaderEpoch)
    return { tone: 'seeking', note: 'replaced, unaware' };
  if (leads && !hasEnoughInSync(state)) return { tone: 'seeking', note: 'too few in sync' };
  const newest = leader.log.get(leader.log.length - 1);
  if (newest === undefined || control.partition.leaderEpoch > 0) return {};
  if (!settings.isIdempotent && isDuplicate(leader.log, leader.log.length - 1))
    return leads ? { tone: 'fault', note: 'duplicate' } : {};
  return isSameRecord(newest, log.get(leader.log.length - 1)) ? {} : { note: `lacks ${newest.value}` };
}

/** Struck where the leader has something else. */
function seenCells(seen: readonly SeenRecord[], { log, partition, settings }: Replica): readonly Cell[] {
  return seen.map(({ offset, value }) =>
    partition.leader !== settings.id || log.get(offset)?.value === value
      ? { text: value, color: 'leading' }
      : { text: value, style: 'struck' },
  );
}

function clientCardOf(process: ProcessState, run: RunSoFar, leader: Replica): Card {
  const own = run.scenario.workload.filter(({ client }) => client === process.id);
  const [reads, writes] = [own.some(({ op }) => op === 'read'), own.some(({ op }) => op !== 'read')];
  const memory: ClientMemory = process.snapshot.context.memory;
  const acked = writes || !reads ? seenCells(memory.acked, leader) : undefined;
  const read = reads ? seenCells(memory.read, leader) : undefined;
  const { role, tone } = clientCard(process, run.trace);
  const rows = [
    ...(acked === undefined ? [] : [{ label: 'got acks', cells: acked }]),
    ...(read === undefined
      ? []
      : [
          { label: 'has read', cells: read },
          { label: 'next offset', value: memory.offset, stable: true },
        ]),
  ];
  const card = { role: tone === 'fault' ? role : '', tone, rows };
  const lost = [...(acked ?? []), ...(read ?? [])].filter(({ style }) => style === 'struck');
  const values = [...new Set(lost.map(({ text }) => String(text)))];
  return values.length === 0 ? card : { ...card, tone: 'fault', note: `lost: ${valuesText(values)}` };
}
