/** The replicas between their clients, with a frame around each quorum: where the frames overlap, a read meets a write. */

import type {
  Card,
  Cell,
  EventId,
  Group,
  ProcessId,
  ProcessState,
  Row,
  RunSoFar,
  Scene,
  World,
} from '../../toolkit.ts';
import { cardsOf, clientCard, stateOf, statesIn } from '../../toolkit.ts';
import { type Client, client, type Round } from '../algorithm/client.ts';
import { type Entry, isNewer } from '../algorithm/entry.ts';
import { copiesAtStart } from '../algorithm/initial.ts';
import { childrenOf, hashAt, isLeaf, leafOf, ROOT } from '../algorithm/merkle.ts';
import { type Answer, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isStandIn, ordersByTag } from '../algorithm/options.ts';
import { isBehind, keepsValues, type Replica, replica } from '../algorithm/replica.ts';
import { quorumsOf } from '../algorithm/sizes.ts';
import { type StandIn, standIn } from '../algorithm/stand-in.ts';
import { lossText, lostEntry, newestBefore, RECENT } from '../story/history.ts';

/** The most keys that a card shows. */
const MAX_KEYS = 4;

export function scene(world: World, run: RunSoFar): Scene {
  const { processes, clients, workload } = run.scenario;
  const keys = [...new Set([...workload, ...copiesAtStart(run.scenario)].map(({ key }) => key))].slice(0, MAX_KEYS);
  const replicas = statesIn(replica, world);
  const { write, reads } = latestQuorums(run);
  const goesBack =
    reads.length > 1 &&
    replicas.every(({ rules }) => ordersByTag(rules)) &&
    isNewer(reads[0]?.detail.entry, reads[1]?.detail.entry);
  const groups: Group[] = reads.map(({ process, detail }, index) => ({
    of: detail.answers.map(({ from }) => from),
    label: reads.length === 1 ? 'read quorum' : `read by ${process}`,
    tone: goesBack ? (index === 0 ? 'leading' : 'fault') : index < reads.length - 1 ? 'neutral' : 'now',
  }));
  const overlap = write?.quorum.filter((id) => groups.at(-1)?.of.includes(id)) ?? [];
  if (write !== undefined && (reads.length > 0 || !replicas[0]?.options.antiEntropy))
    groups.unshift({ of: write.quorum, label: 'write quorum', tone: 'leading' });
  const hasTwoTrees = processes.length === 2 && replicas[0]?.options.antiEntropy;
  const tiers = [clients.slice(0, 1), processes, clients.slice(1)].filter((tier) => tier.length > 0);
  return {
    layout: hasTwoTrees ? 'stack' : processes.some(isStandIn) ? { rows: tiers } : { columns: tiers },
    groups,
    cards: cardsOf(world, (process) => {
      const [asReplica, asStandIn] = [stateOf(replica, process.snapshot), stateOf(standIn, process.snapshot)];
      if (asStandIn !== undefined) return standInCard(asStandIn);
      if (asReplica === undefined) return operationCard(process, run);
      const card = replicaCard(process.id, asReplica, replicas, keys.length === 0 ? ['x'] : keys, run);
      return { note: overlap.length === 1 && overlap[0] === process.id ? 'in both quorums' : undefined, ...card };
    }),
  };
}

/** A write shows its version, and hashes their level, as the cards do. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const entry = payloadAt('Write', trace, send)?.entry;
  if (entry !== undefined) return `write ${entry.key}=${entry.value} v${entry.version}`;
  const node = payloadAt('Hashes', trace, send)?.hashes[0]?.node ?? ROOT;
  return node === ROOT ? undefined : `${isLeaf(node) ? 'leaf' : 'half'} hashes`;
}

/** For the key of the latest operation: its latest write if that is finished, and two clients' reads since. */
function latestQuorums({ trace }: RunSoFar) {
  const begins = stepsIn('begin', trace, { latest: RECENT });
  const key = begins.at(-1)?.detail.key;
  const since = begins.findLast(({ detail }) => detail.op === 'write' && detail.key === key)?.id ?? -1;
  const write = stepsIn('write', trace, { latest: RECENT }).findLast(({ detail }) => detail.entry.key === key);
  const isLastOperation = (id: number, who: ProcessId) => !begins.some((one) => one.process === who && one.id > id);
  const reads = stepsIn('read', trace, { latest: RECENT }).filter(
    ({ id, process, detail }) => detail.key === key && id > since && isLastOperation(id, process),
  );
  const isSameQuorum =
    new Set(reads.slice(-2).map(({ detail }) => detail.answers.map(({ from }) => from).join())).size === 1;
  return {
    write: write !== undefined && write.id > since ? write.detail : undefined,
    reads: reads.slice(isSameQuorum ? -1 : -2),
  };
}

function entryCells(entry: Entry | null | undefined, isOld = false): readonly Cell[] {
  return entry == null ? [] : [{ text: `${entry.value} v${entry.version}`, color: isOld ? 'neutral' : 'leading' }];
}

function replicaCard(
  id: ProcessId,
  state: Replica,
  all: readonly Replica[],
  keys: readonly string[],
  { scenario, trace }: RunSoFar,
): Card {
  const stable = scenario.faults.some(({ kind }) => kind === 'crash') && keepsValues(state);
  const isOld = (key: string) => all.some(({ entries }) => isBehind(state, entries.get(key)));
  const rows = state.options.antiEntropy
    ? treeRows(state, all, keys)
    : keys.map((key) => ({ label: key, cells: entryCells(state.entries.get(key), isOld(key)), stable }));
  const card: Card = { role: keys.some(isOld) ? 'behind' : '', tone: 'following', rows };
  const [lost] = keys.flatMap((key) => lostEntry(trace, id, key, state.entries.get(key)) ?? []);
  if (lost !== undefined && ordersByTag(state.rules)) return { ...card, tone: 'fault', note: lossText(lost) };
  const isRepaired = stepsIn('store', trace, { process: id, latest: 1 })[0]?.detail.by === 'repair';
  return isRepaired && !keys.some(isOld) ? { ...card, role: 'repaired' } : card;
}

/** The Merkle tree, level by level, above its keys. A hash is red where some replica has another one. */
function treeRows({ tree, entries }: Replica, all: readonly Replica[], keys: readonly string[]): Row[] {
  const cellOf = (node: number): Cell => ({
    text: hashAt(tree, node).toString(16).padStart(3, '0').slice(-3),
    color: all.every((other) => hashAt(other.tree, node) === hashAt(tree, node)) ? 'green' : 'red',
  });
  const halves = childrenOf(ROOT);
  const cells = keys
    .toSorted((one, other) => leafOf(one) - leafOf(other))
    .map((key) => ({ text: `${key}=${entries.get(key)?.value ?? '–'}`, color: cellOf(leafOf(key)).color }));
  return [
    { label: 'root hash', cells: [cellOf(ROOT)] },
    { label: 'half hashes', cells: halves.map(cellOf) },
    { label: 'leaf hashes', cells: halves.flatMap(childrenOf).map(cellOf) },
    { label: 'keys', cells },
  ];
}

function standInCard({ hints }: StandIn): Card {
  const last = hints.at(-1);
  return {
    role: '',
    tone: last === undefined ? 'neutral' : 'following',
    rows: [
      { label: 'keeps', cells: entryCells(last?.entry) },
      { label: 'for', value: last?.hint },
    ],
  };
}

function answerCells(answers: readonly Answer[]): readonly Cell[] {
  return answers.map(({ entry }) =>
    entry === null ? { text: 'nothing' } : { text: `${entry.value} v${entry.version}` },
  );
}

function operationCard(process: ProcessState, run: RunSoFar): Card {
  const card = clientCard(process, run.trace);
  const state = stateOf(client, process.snapshot);
  if (state === undefined) return card;
  const { rows = [], ...rest } =
    state.round === null ? finishedPart(state, process.id, run) : roundPart(state, state.round);
  return { ...card, ...rest, rows: [...(card.rows ?? []), ...rows] };
}

function roundPart({ setup }: Client, { operation, entry, answers, heard }: Round): Card {
  const counter =
    entry === null
      ? { label: 'replies', count: heard.length, of: quorumsOf(setup).readQuorum }
      : { label: 'acks', count: heard.length, of: quorumsOf(setup).writeQuorum };
  if (operation.op === 'write') return { role: entry === null ? 'reads version' : 'writing', rows: [counter] };
  return {
    role: entry === null ? 'reading' : 'writes back',
    rows: [counter, { label: 'got', cells: answerCells(answers) }],
  };
}

function finishedPart({ setup }: Client, process: ProcessId, { trace }: RunSoFar): Card {
  const last = { process, latest: 1 };
  const [begin] = stepsIn('begin', trace, last);
  if (begin === undefined) return {};
  const { key, op } = begin.detail;
  const written = newestBefore('write', process, key, trace)?.detail.entry;
  if (op === 'write') {
    const [write] = stepsIn('write', trace, last);
    if (write === undefined || write.id < begin.id) return {};
    const rows = [{ label: 'acks', count: write.detail.quorum.length, of: quorumsOf(setup).writeQuorum }];
    return ordersByTag(setup.rules) && isNewer(written, write.detail.entry)
      ? { rows, tone: 'fault', note: 'lost: version too low' }
      : { rows };
  }
  const [read] = stepsIn('read', trace, last);
  if (read === undefined || read.id < begin.id) return {};
  const { entry, answers } = read.detail;
  const rows = [
    { label: 'replies', count: answers.length, of: quorumsOf(setup).readQuorum },
    { label: 'got', cells: answerCells(answers) },
  ];
  if (!ordersByTag(setup.rules)) return { rows };
  if (isNewer(written, entry)) return { rows, tone: 'fault', note: 'stale: missed the write' };
  if (isNewer(newestBefore('read', process, key, trace)?.detail.entry, entry))
    return { rows, tone: 'fault', note: 'older than the last read' };
  return { rows, note: answers.some((one) => isNewer(entry, one.entry)) ? 'highest version wins' : undefined };
}
