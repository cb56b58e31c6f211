/** Each server's log, who is the primary, and what a failover has lost. */

import type { Card, Cell, ProcessState, Row, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, count, firstInMiddle, stateOf, statesIn } from '../../toolkit.ts';
import { acceptsLog } from '../algorithm/backup.ts';
import { keepsEpoch, logsNeeded, type Monitor, monitor } from '../algorithm/failover.ts';
import { contains, entriesAfter, entryAt } from '../algorithm/log.ts';
import { copiesOf, quorumOf } from '../algorithm/members.ts';
import { pairText, stepsIn } from '../algorithm/messages.ts';
import { isMonitor, serversOf } from '../algorithm/options.ts';
import { takesWrites } from '../algorithm/primary.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { missedWrite, newestLog, writesText } from '../story/answers.ts';

/** The latest entries that a row shows. */
const SHOWN = 20;
/** How many of the latest answers are searched for a lost or missed write. */
const RECALLED = 8;

interface Cluster {
  readonly newest: Server | undefined;
  /** The index of each row's first cell. */
  readonly first: number;
  readonly primaries: readonly Server[];
  readonly trace: Trace;
}

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const newest = newestLog(world);
  const first = Math.max(0, ...statesIn(server, world).map(({ log }) => log.length - SHOWN)) + 1;
  const primaries = statesIn(server, world).filter(({ id, primary }) => primary === id);
  const cluster = { newest, first, primaries, trace };
  // The second client stands on its own side of a partition.
  const sides = scenario.faults.flatMap((fault) => (fault.kind === 'partition' ? fault.groups : []));
  const isBesideUpperBackup = sides.some((side) => side.includes('C2') && side.includes('S2'));
  return {
    logs: {
      of: firstInMiddle(serversOf(scenario.processes)),
      left: isBesideUpperBackup ? scenario.clients.toReversed() : scenario.clients,
      right: scenario.processes.filter(isMonitor),
      ruler: 'log index',
      first,
      line: { label: 'primary’s commit point', before: (newest?.commit ?? 0) + 1, left: 'committed' },
      at: { Ack: 'length' },
      after: { Append: 'after' },
    },
    cards: cardsOf(world, (process) => {
      const [state, watcher] = [stateOf(server, process.snapshot), stateOf(monitor, process.snapshot)];
      if (state !== undefined) return serverCard(state, process, cluster);
      if (watcher !== undefined) return { ...monitorCard(watcher, process, trace), idle: true };
      const note = lossOf(process, trace, newest) ?? staleReadOf(process, trace);
      return note === undefined ? clientCard(process, trace) : { note, role: '', tone: 'fault', rows: [] };
    }),
  };
}

function serverCard(state: Server, { status }: ProcessState, cluster: Cluster): Card {
  const { newest, primaries } = cluster;
  const { id, primary, epoch, rolledBack, divergesAt } = state;
  const isReplaced = primary === id && newest !== undefined && newest.logEpoch > epoch;
  const role = primary === id ? 'primary' : primary === null ? 'fenced' : 'backup';
  const hasRival = primary === id && primaries.some((other) => other.id !== id && other.epoch === epoch);
  // The number of copies plays no part in a takeover.
  const isCounting = state.commit < state.log.length || entryAt(state.log, state.log.length)?.epoch === epoch;
  const lost = rolledBack.slice(-SHOWN).map((entry): Cell => ({ text: pairText(entry), style: 'struck' }));
  return {
    role: epoch > 1 || isReplaced ? `${role}, epoch ${epoch}` : role,
    tone: isReplaced || hasRival || divergesAt > 0 ? 'fault' : primary === null ? 'following' : undefined,
    rows: [
      logRow(state, cluster),
      ...(primary === id && status !== 'crashed' && !isReplaced && !hasRival && isCounting ? [copiesRow(state)] : []),
      ...(lost.length > 0 ? [{ label: 'rolled back', cells: lost }] : []),
    ],
    note: status !== 'up' ? undefined : hasRival ? 'not the only primary' : noteOf(state, isReplaced, newest),
  };
}

/** The newest primary's row frames the empty places of writes that got an ok. */
function logRow(state: Server, cluster: Cluster): Row {
  const { newest = state, first, trace } = cluster;
  const row = { label: 'log', cells: logCells(state, newest, first), stable: true };
  const isFresh = state === newest && entryAt(state.log, state.log.length)?.epoch !== state.logEpoch;
  const answers = isFresh ? stepsIn('seen', trace, { latest: RECALLED }) : [];
  const missing = answers
    .map(({ detail }) => detail)
    .filter(({ op, index }) => op === 'write' && index > state.log.length);
  if (missing.length === 0) return row;
  const places = missing.map(({ index }) => index - first);
  const span = { from: Math.min(...places), to: Math.max(...places) + 1, label: `lacks ${writesText(missing)}` };
  return { ...row, cells: [...row.cells, {}], span };
}

/** Green once the newest primary has committed the entry, and rust if that primary lacks it. */
function logCells({ log }: Server, newest: Server, first: number): readonly Cell[] {
  return entriesAfter(log, Math.min(first - 1, log.length)).map((entry, place): Cell => {
    const words = { text: pairText(entry) };
    if (entryAt(newest.log, first + place)?.epoch !== entry.epoch) return { ...words, color: 'fault' };
    return first + place <= newest.commit
      ? { ...words, color: 'leading', style: 'solid' }
      : { ...words, style: 'dashed' };
  });
}

function copiesRow(state: Server): Row {
  const needed = quorumOf(state);
  return { label: 'a write needs', value: needed === 1 ? '1 copy' : `${needed} copies` };
}

function noteOf(state: Server, isReplaced: boolean, newest: Server | undefined): string | undefined {
  const { id, primary, log, commit, held, divergesAt } = state;
  if (primary === id && !takesWrites(state)) return 'too few backups: refuses writes';
  if (isReplaced) return 'replaced, and does not know it';
  if (divergesAt > 0) return 'logs differ: cannot follow';
  if (held[0] !== undefined) return `behind: ${held[0].client} must wait`;
  if (primary === null) return acceptsLog(state, { epoch: state.epoch - 1 }) ? undefined : 'rejects the old primary';
  const waiting = entryAt(log, commit + 1);
  if (primary === id) return waiting && `${copiesOf(state, state.members, commit + 1)} confirmed`;
  const behind = newest?.logEpoch === state.logEpoch ? newest.log.length - log.length : 0;
  return behind > 0 ? `${count(behind, 'write')} behind` : undefined;
}

function monitorCard(state: Monitor, { status }: ProcessState, trace: Trace): Card {
  const { epoch, primary, answers, members, options } = state;
  const epochRow = { label: 'epoch', value: epoch, stable: keepsEpoch(state) };
  const memberRows = options.dropDead ? [{ label: 'members', value: members.join(', '), stable: true }] : [];
  const [earlier, latest] = stepsIn('promote', trace, { latest: 2 });
  if (latest?.detail.epoch === epoch && earlier?.detail.epoch === epoch)
    return { role: '', tone: 'fault', rows: memberRows, note: `has used epoch ${epoch} twice` };
  if (primary !== null)
    return options.dropDead ? { role: '', rows: memberRows } : { role: `watches ${primary}`, rows: [epochRow] };
  const needed = logsNeeded(state);
  const isStuck = status === 'up' && answers.length >= needed;
  return {
    rows: [epochRow, { label: 'logs seen', count: Math.min(answers.length, needed), of: needed }, ...memberRows],
    note: isStuck ? 'promotes none of them' : undefined,
  };
}

function lossOf({ id, timers }: ProcessState, trace: Trace, newest: Server | undefined): string | undefined {
  if (newest === undefined || newest.logEpoch === 1 || timers.length > 0) return undefined;
  const answers = stepsIn('seen', trace, { process: id, latest: RECALLED }).map(({ detail }) => detail);
  const lost = answers.findLast((one) => one.op === 'write' && !contains(newest.log, { ...one, client: id }));
  return lost && `got an ok for ${pairText(lost)}`;
}

/** Its last operation is a read that began after a write was acknowledged, and misses that write. */
function staleReadOf({ id, timers }: ProcessState, trace: Trace): string | undefined {
  const answers = stepsIn('seen', trace, { latest: RECALLED });
  const read = answers.findLast(({ process }) => process === id);
  if (read?.detail.op !== 'read' || timers.length > 0) return undefined;
  const missed = missedWrite(read, trace);
  return missed && `reads ${pairText(read.detail)}, misses ${pairText(missed)}`;
}
