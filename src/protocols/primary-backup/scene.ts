/** Each server's log, who is the primary, and what a failover has lost. */
import { count } from '../../core/base/words.ts';
import { type ProcessState, type RunSoFar, stateOf, statesIn, type Trace, type World } from '../../core/sim/define.ts';
import {
  type Card,
  type Cell,
  cardsOf,
  clientCard,
  firstInMiddle,
  type Row,
  type Scene,
} from '../../draw/scene/parts.ts';
import { type Monitor, monitor } from './failover.ts';
import { contains, entriesAfter, entryAt } from './log.ts';
import { copiesOf } from './members.ts';
import { pairText, stepsIn } from './messages.ts';
import { answersNeeded, isMonitor, serversOf } from './options.ts';
import { missedWrite, newestLog } from './outcome.ts';
import { refusesWrites } from './primary.ts';
import { server } from './server.ts';
import type { Server } from './state.ts';

/** The latest entries that a row shows. */
const SHOWN = 20;
/** How many of the latest answers are searched for a lost or missed write. */
const RECALLED = 8;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const newest = newestLog(world);
  const first = Math.max(0, ...statesIn(server, world).map(({ log }) => log.length - SHOWN)) + 1;
  return {
    logs: {
      of: firstInMiddle(serversOf(scenario.processes)),
      right: scenario.processes.filter(isMonitor),
      ruler: 'log index',
      first,
      subscript: (newest?.logEpoch ?? 1) > 1 ? 'epoch' : undefined,
      line: { label: 'primary’s commit point', before: (newest?.commit ?? 0) + 1, left: 'committed' },
      at: { Ack: 'length' },
      after: { Append: 'after' },
    },
    cards: cardsOf(world, (process) => {
      const [state, watcher] = [stateOf(server, process.snapshot), stateOf(monitor, process.snapshot)];
      if (state !== undefined) return serverCard(state, process, newest, first);
      if (watcher !== undefined)
        return scenario.faults.length === 0 && watcher.epoch === 1
          ? { role: 'watches the primary', idle: true }
          : monitorCard(watcher, process);
      const note = lossOf(process, trace, newest) ?? staleReadOf(process, trace);
      return { ...clientCard(process, trace), ...(note === undefined ? {} : { note, role: '', tone: 'fault' }) };
    }),
  };
}

function serverCard(state: Server, { status }: ProcessState, newest: Server | undefined, first: number): Card {
  const { id, primary, epoch, rolledBack, divergesAt } = state;
  const isReplaced = primary === id && newest !== undefined && newest.logEpoch > epoch;
  const role = primary === id ? 'primary' : primary === null ? 'fenced' : 'backup';
  const lost = rolledBack.slice(-SHOWN).map((entry): Cell => ({ text: pairText(entry), style: 'struck' }));
  return {
    role: epoch > 1 || isReplaced ? `${role}, epoch ${epoch}` : role,
    tone: isReplaced || divergesAt > 0 ? 'fault' : undefined,
    rows: [
      { label: 'log', cells: logCells(state, newest ?? state, first), stable: true },
      ...(primary === id && status !== 'crashed' && !isReplaced ? [copiesRow(state)] : []),
      ...(lost.length > 0 ? [{ label: 'rolled back', cells: lost }] : []),
    ],
    note: status === 'up' ? noteOf(state, isReplaced, newest) : undefined,
  };
}

/** Green once the newest primary has committed the entry, and rust if that primary lacks it. */
function logCells({ log }: Server, newest: Server, first: number): readonly Cell[] {
  return entriesAfter(log, Math.min(first - 1, log.length)).map((entry, place): Cell => {
    const words = { text: pairText(entry), subscript: newest.logEpoch > 1 ? entry.epoch : undefined };
    if (entryAt(newest.log, first + place)?.epoch !== entry.epoch) return { ...words, color: 'fault' };
    return first + place <= newest.commit
      ? { ...words, color: 'leading', style: 'solid' }
      : { ...words, style: 'dashed' };
  });
}

/** About the oldest write that waits for its ok, or else the newest. */
function copiesRow(state: Server): Row {
  const { log, commit, members } = state;
  const index = Math.min(commit + 1, log.length);
  return { label: 'copies', count: index === 0 ? 0 : copiesOf(state, members, index), of: members.length };
}

function noteOf(state: Server, isReplaced: boolean, newest: Server | undefined): string | undefined {
  const { id, primary, log, commit, held, divergesAt } = state;
  if (primary === id && refusesWrites(state)) return 'too few backups: refuses writes';
  if (isReplaced) return 'replaced, and does not know it';
  if (divergesAt > 0) return 'logs differ: cannot follow';
  if (held[0] !== undefined) return `behind: ${held[0].client} must wait`;
  if (primary === null) return state.flaws.includes('no-fencing') ? undefined : 'rejects the old primary';
  const waiting = entryAt(log, commit + 1);
  if (primary === id) return waiting && `no ok for ${pairText(waiting)} yet`;
  const behind = newest?.logEpoch === state.logEpoch ? newest.log.length - log.length : 0;
  return behind > 0 ? `${count(behind, 'write')} behind` : undefined;
}

function monitorCard({ epoch, primary, answers, members, options, flaws }: Monitor, { status }: ProcessState): Card {
  const stable = !flaws.includes('forget-epoch');
  const epochRow = { label: 'epoch', value: epoch, stable };
  const memberRows = options.dropDead ? [{ label: 'members', value: members.join(', '), stable: true }] : [];
  if (primary !== null)
    return { role: 'watching', rows: [epochRow, { label: 'primary', value: primary, stable }, ...memberRows] };
  const needed = flaws.includes('promote-behind') ? 1 : answersNeeded(members.length);
  const isStuck = status === 'up' && answers.length >= needed;
  return {
    rows: [epochRow, { label: 'logs seen', count: Math.min(answers.length, needed), of: needed }, ...memberRows],
    note: isStuck ? 'may promote none of them' : undefined,
  };
}

function lossOf({ id }: ProcessState, trace: Trace, newest: Server | undefined): string | undefined {
  if (newest === undefined || newest.logEpoch === 1) return undefined;
  const answers = stepsIn('seen', trace, { process: id, latest: RECALLED }).map(({ detail }) => detail);
  const lost = answers.findLast((one) => one.op === 'write' && !contains(newest.log, { ...one, client: id }));
  return lost && `got ok for ${pairText(lost)}, but the new primary lacks it`;
}

/** Its last operation is a read that began after a write was acknowledged, and misses that write. */
function staleReadOf({ id, timers }: ProcessState, trace: Trace): string | undefined {
  const answers = stepsIn('seen', trace, { latest: RECALLED });
  const read = answers.findLast(({ process }) => process === id);
  if (read?.detail.op !== 'read' || timers.length > 0) return undefined;
  const missed = missedWrite(read, trace);
  return missed && `stale: misses ${pairText(missed)}`;
}
