/** The replicas of the chunk under one ruler, beside the master and the clients. */

import { isDownAtEnd } from '../../common/recent-history.ts';
import type { Card, Cell, ProcessId, Row, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, count, firstInMiddle, roundedLength, stateOf, statesIn, withStatus } from '../../toolkit.ts';
import { isSame, NO_REPLICA, type Placed, type Slot, sift, slotsOf, TAIL } from '../algorithm/chunk.ts';
import { type Chunkserver, chunkserver } from '../algorithm/chunkserver.ts';
import { type Client, client } from '../algorithm/client.ts';
import { absent, available, type Master, master } from '../algorithm/master.ts';
import { numbersOf, stepsIn } from '../algorithm/messages.ts';
import { leaseLeft, missedBy, recentSuccesses, successOf } from '../story/history.ts';

/** The most records on a client's card. */
const SHOWN_READ = 2;
const SUCCEEDED = { color: 'leading', style: 'solid' } as const;
const FAILED = { color: 'yellow', style: 'solid' } as const;

interface Cluster {
  readonly world: World;
  readonly trace: Trace;
  readonly control: Master;
  /** The offset of each row's first cell. */
  readonly first: number;
  readonly successes: readonly Placed[];
  readonly pending: readonly Placed[];
  readonly primaries: readonly ProcessId[];
}

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const [control] = statesIn(master, world);
  if (control === undefined) return {};
  const servers = statesIn(chunkserver, world);
  const down = withStatus(world, 'crashed', control.servers);
  const cluster: Cluster = {
    world,
    trace,
    control,
    first: Math.max(0, ...servers.map(({ chunk }) => chunk.length - TAIL)),
    successes: recentSuccesses(trace),
    pending: servers.flatMap(({ id, pending }) => (down.includes(id) ? [] : pending.map(({ mutation }) => mutation))),
    primaries: control.servers.filter((id) => leaseLeft(world, id) > 0),
  };
  const cards = cardsOf(world, ({ id, snapshot }) => {
    const server = stateOf(chunkserver, snapshot);
    if (server) return replicaCard(server, down.includes(id), cluster);
    const user = stateOf(client, snapshot);
    return user ? clientCard(user, trace, control) : masterCard(control);
  });
  const looks = servers.flatMap((server) => cellsOf(server, cluster));
  const key = [
    { text: 'append succeeded', ...SUCCEEDED },
    { text: 'failed attempt', ...FAILED },
    { text: 'not confirmed yet', style: 'dashed', color: undefined } as const,
  ].filter(({ color }) => looks.some((cell) => cell.color === color));
  return {
    logs: {
      of: firstInMiddle(control.servers),
      left: firstInMiddle([control.id, ...scenario.clients]),
      ruler: 'offset',
      first: cluster.first,
      at: { Write: 'offset', Written: 'offset' },
      key,
    },
    cards,
  };
}

/** Versions are shown from the second lease on, and when a replica has missed the first. */
function versionRows(version: number, { proposed, reports, version: current }: Master): readonly Row[] {
  const isShown = proposed > 1 || (current > 0 && Object.values(reports).some((one) => one.version === 0));
  return isShown && version !== NO_REPLICA ? [{ label: 'version', value: version }] : [];
}

function masterCard(state: Master): Card {
  const waits = state.leasedUntil !== null && (state.lease === null || absent(state).length > 0);
  const listed = available(state);
  const hasStale = Object.values(state.reports).some(({ version }) => version < state.version);
  const list = hasStale && listed.length > 0 ? [{ label: 'lists', value: `replica ${numbersOf(listed)}` }] : [];
  const rows = [...list, ...versionRows(state.version, state)];
  return { role: waits ? 'waits' : '', tone: 'neutral', rows, idle: !hasStale };
}

function cellsOf({ chunk }: Chunkserver, { first, successes, pending }: Cluster): readonly Cell[] {
  return slotsOf(chunk, first).map((slot, index) => {
    if (slot === null) return { text: 'hole', color: 'fault', style: 'dashed' };
    const isHere = ({ record, offset }: Placed) => offset === first + index && isSame(slot, record);
    if (successes.some(isHere)) return { text: slot.text, ...SUCCEEDED };
    return pending.some(isHere) ? { text: slot.text, style: 'dashed' } : { text: slot.text, ...FAILED };
  });
}

function replicaCard(state: Chunkserver, isDown: boolean, cluster: Cluster): Card {
  const { id, chunk, version } = state;
  const { control, first, primaries } = cluster;
  if (version === NO_REPLICA) return { role: 'lost its disk', tone: 'fault', rows: [{ label: 'chunk', cells: [] }] };
  const slots = slotsOf(chunk, first);
  const missed = missedBy(
    chunk,
    cluster.successes.filter(({ offset }) => offset >= Math.max(first, chunk.length)),
  );
  const span = missed
    ? { from: missed.offset - first, to: missed.offset - first + 1, label: `no ${missed.record.text}` }
    : duplicateSpan(slots);
  const rows = [
    { label: 'chunk', cells: [...cellsOf(state, cluster), ...(missed ? [{}] : [])], span },
    ...versionRows(version, control),
  ];
  if (isDown) return { rows };
  if (primaries.includes(id) && (primaries.length > 1 || absent(control).length > 0 || version < control.proposed))
    return {
      rows,
      tone: primaries.length > 1 ? 'fault' : 'leading',
      note: `lease: ${roundedLength(leaseLeft(cluster.world, id))} left`,
    };
  const success = missed && successOf(missed, cluster.trace);
  const note = success && isDownAtEnd(cluster.trace.prefix(success.id), id) ? 'was down' : undefined;
  if (!state.lease && (note || version < control.version)) return { rows, role: 'stale', tone: 'fault', note };
  return state.lease || (control.lease?.replicas.includes(id) && control.lease.primary !== id)
    ? { rows }
    : { rows, role: '' };
}

/** The latest copies of one record: all that stand side by side, else the last. */
function duplicateSpan(slots: readonly Slot[]) {
  const last = slots.findLastIndex((slot, index) => slot && slots.findIndex((other) => isSame(other, slot)) < index);
  const record = slots[last];
  if (!record) return undefined;
  const from = slots.slice(0, last).findLastIndex((slot) => !isSame(slot, record)) + 1;
  return { from, to: last + 1, label: 'duplicate' };
}

function clientCard(state: Client, trace: Trace, control: Master): Card {
  const { id, current, record, request, cache, isCacheValid } = state;
  const plain = { role: '', tone: 'neutral' } as const;
  if (request === 0) return { ...plain, rows: [] };
  if (record !== null) {
    const isDone = !current && isSame(stepsIn('appended', trace, { process: id, latest: 1 })[0]?.detail.record, record);
    const role = current ? 'appends' : isDone ? 'appended' : 'gave up';
    return { ...plain, role, rows: [{ label: '', value: record.text }] };
  }
  const isOld = cache && isCacheValid && cache.version < control.version;
  const cached = isOld
    ? [
        { label: 'cached list:', value: `replica ${numbersOf(cache.replicas)}` },
        { label: 'for version', value: cache.version },
      ]
    : [];
  if (current) return { ...plain, role: 'reads', rows: cached };
  const [read] = stepsIn('read', trace, { process: id, latest: 1 });
  if (read?.detail.request !== request) return { ...plain, rows: [] };
  const texts = sift(read.detail.slots).records.map(({ text }) => text);
  const shown = texts.length > SHOWN_READ ? count(texts.length, 'record') : texts.join(', ');
  return { ...plain, rows: [...cached, { label: 'has read', value: shown || 'nothing' }] };
}
