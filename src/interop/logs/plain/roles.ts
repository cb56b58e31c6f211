/**
 * Tracks each process's role through an execution, as far as its log lines show it. A "ribbon" is a period in one role.
 */
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Writable } from '../../../core/base/writable.ts';
import { lastBeforeDowntime } from './downtime.ts';
import { type Finder, finderOf } from './find.ts';
import { type Line, textOf } from './line.ts';
import { instantIn } from './merge.ts';
import { markOpenRibbons, type Reign } from './open-ribbons.ts';
import { hasSamePid, type Program, programOf } from './own-program.ts';
import type { PlainExecution, Role, RoleChange } from './plain-log.ts';
import { type Doubt, doubtIn, groupOf, isEnd, isStart, isStepDown } from './role-ends.ts';
import { type Reading, roleFinder } from './role-finder.ts';
import type { Statement } from './role-phrases.ts';
import { type Entry, LINES_PER_SLICE } from './sections.ts';
import type { Instant } from './times.ts';

type Roles = Pick<PlainExecution, 'roles' | 'mixedRoles'>;

/** What a process's lines have said so far. */
interface Process {
  ribbon?: Writable<RoleChange> | undefined;
  /** The entries of the current ribbon, starting at the last one that states the role. */
  lines: number[];
  /** The role or term may have changed unlogged. The ribbon is not extended until a later line settles that. */
  doubt?: Doubt | undefined;
  /** The roles for which the process has logged an explicit change. */
  readonly logged: Set<Role>;
  /** The process logs every change of its role. */
  logsAll?: boolean;
  program?: Program | undefined;
  /**
   * The program's last line had a different process id. So it has restarted, unless a child process wrote that line.
   */
  hasOtherPid?: boolean;
  /** The process's latest ribbon as a leader. */
  reign?: Reign;
  pointedTerm?: number | undefined;
  member?: string | undefined;
  group?: string | undefined;
  isMixed?: boolean;
}

export function* rolesOf(log: Reading, entries: readonly Entry[], hosts: readonly string[]): Pieces<Roles> {
  const roles: RoleChange[] = [];
  const reigns: Reign[] = [];
  const processes = new Map<string, Process>(hosts.map((host) => [host, { logged: new Set(), lines: [] }]));
  const findRole = roleFinder(log, hosts);
  const findTerm = finderOf(log.rules, 'term');
  const findPointedTerm = finderOf(log.hints.rules, 'term');
  const findTime = finderOf(log.rules, 'time');
  const instantOf = (entry: number) => entries[entry] && instantIn(entries[entry].first, findTime);
  let logsVictory = false;
  for (const [entry, { host = '', first: line }] of entries.entries()) {
    if (entry % LINES_PER_SLICE === 0) yield;
    const process = processes.get(host);
    if (process === undefined) continue;

    const said = findRole(line, host);
    const reign = process.reign?.ribbon === process.ribbon ? process.reign : undefined;
    const isSamePid = hasSamePid(line, process.program);
    if (isSamePid !== undefined) process.hasOtherPid = !isSamePid;
    process.pointedTerm = termOf(line, findPointedTerm) ?? process.pointedTerm;
    // All processes run the same program. If one logs winning an election, a mere "leader" title is not a win in any of
    // them.
    if (logsVictory) process.logged.add('leader');
    logsVictory ||= said?.role === 'leader' && said.kind === 'plain';
    if (said === undefined || !isNews(process, said)) {
      extendRibbon(process, line, entry, instantOf);
      if (reign && showsLead(line, said, reign.ribbon)) confirm(reign, entry);
      if (said?.kind !== 'hearsay') continue;
    }
    const hasOwnTerm = said.kind === 'system' || isTag(said);
    const term = hasOwnTerm ? (termOf(line, findPointedTerm) ?? said.term) : termOf(line, findTerm);
    const change = { entry, until: entry, host, role: said.role, title: said.title, term, isHearsay: false };
    if (said.kind === 'hearsay') {
      roles.push({ ...change, host: said.member ?? '', isHearsay: true });
      continue;
    }
    // A leader keeps the term in which it was a candidate. A new candidate or follower often starts a new term.
    if (said.role === 'leader') change.term ??= process.pointedTerm;
    else process.pointedTerm = termOf(line, findPointedTerm);
    noteIdentity(process, said, said.kind === 'system' ? said.group : groupOf(line), change.term);
    if (beginRibbon(process, change)) roles.push(change);
    process.program = programOf(line);
    if (process.ribbon === change && change.role === 'leader') {
      process.reign = { ribbon: change, group: process.group, confirmed: entry };
      reigns.push(process.reign);
    } else if (reign && (showsLead(line, said, reign.ribbon) || isDeposed(process, reign.ribbon, change)))
      confirm(reign, entry);
    if (hasOwnTerm && isEnd(line, change, process)) process.ribbon = undefined;
  }
  markOpenRibbons(reigns.filter(({ ribbon }) => !processes.get(ribbon.host)?.isMixed));
  return cleanedUpRoles(roles, processes, entries);
}

function showsLead(line: Line, said: Statement | undefined, ribbon: RoleChange): boolean {
  const isStated = said?.role === 'leader' && said.kind !== 'hearsay';
  return isStated || isStepDown(line) || doubtIn(line, ribbon) === 'none';
}

/**
 * Whether a leader stepped down for a higher term without restarting. A program that logs every change would have
 * logged its old term first after a restart.
 */
function isDeposed({ logsAll }: Process, ribbon: RoleChange, { role, term = 0 }: RoleChange): boolean {
  return logsAll === true && role === 'follower' && term > (ribbon.term ?? Infinity);
}

function confirm(reign: Reign, entry: number): void {
  if (reign.ribbon.until === entry) reign.confirmed = entry;
}

function isTag({ kind }: Statement): boolean {
  return kind === 'field' || kind === 'title';
}

/**
 * Whether the statement changes the role or term. An explicitly logged change has priority over a title, because a
 * title is often fixed text that a former leader still prints for late replies.
 */
function isNews({ ribbon, logged, logsAll }: Process, said: Statement): boolean {
  if (!isTag(said)) return said.kind !== 'hearsay';
  if (logsAll === true || goesBack(ribbon, said.term)) return false;
  const isLater = said.term !== undefined && said.term > (ribbon?.term ?? said.term);
  if (said.role === ribbon?.role) return isLater;
  if (said.kind === 'field') return true;
  return !logged.has(said.role) && (said.role !== 'candidate' || ribbon?.role !== 'leader' || isLater);
}

function extendRibbon(
  process: Process,
  line: Line,
  entry: number,
  instantOf: (entry: number) => Instant | undefined,
): void {
  const { ribbon, logsAll = false } = process;
  if (ribbon === undefined) return;
  const hadEnded = isStart(line, ribbon.host, process);
  const doubt = logsAll ? undefined : doubtIn(line, ribbon);
  if (doubt === 'none') process.doubt = undefined;
  else if (process.doubt !== 'role') process.doubt = doubt ?? process.doubt;
  if (hadEnded) ribbon.until = Math.min(ribbon.until, lastBeforeDowntime(process.lines, entry, instantOf) ?? entry);
  else if (!process.hasOtherPid && process.doubt === undefined) ribbon.until = entry;
  if (doubt === 'none') process.lines = [];
  process.lines.push(entry);
  if (hadEnded || isEnd(line, ribbon, process)) process.ribbon = undefined;
}

/** Starts a new ribbon and returns true. Returns false if the line only repeats the current ribbon's role and term. */
function beginRibbon(process: Process, change: Writable<RoleChange>): boolean {
  const { doubt } = process;
  const lasted = doubt === undefined || (doubt === 'term' && isOneStep(process.ribbon?.role, change.role));
  const ribbon = lasted && !process.hasOtherPid ? process.ribbon : undefined;
  process.doubt = undefined;
  process.hasOtherPid = false;
  process.lines = [change.entry];
  // "wins the election" is often followed at once by "becomes leader in term 2".
  if (ribbon?.role === 'leader' && change.role === 'leader' && ribbon.until === ribbon.entry)
    ribbon.term ??= change.term;
  if (ribbon !== undefined && !goesBack(ribbon, change.term)) ribbon.until = change.entry;
  const keepsTerm = change.term === ribbon?.term || (change.role === 'leader' && change.term === undefined);
  const keepsTitle = change.role === 'leader' || change.title === ribbon?.title;
  if (ribbon?.role === change.role && keepsTerm && keepsTitle && doubt === undefined) return false;
  process.ribbon = change;
  return true;
}

/** Whether a process can go from one role to the other directly, without an unlogged role in between. */
function isOneStep(from: Role | undefined, to: Role): boolean {
  return from === 'leader' ? to === 'follower' : to !== 'leader';
}

function noteIdentity(process: Process, said: Statement, group: string | undefined, term: number | undefined): void {
  const { kind, member } = said;
  if (!isTag(said)) process.logged.add(said.role);
  process.logsAll ||= kind === 'library' || kind === 'system';
  process.member ??= member;
  process.group ??= group;
  process.isMixed ||=
    (member !== undefined && member !== process.member) ||
    (group !== undefined && group !== process.group) ||
    (kind === 'library' && goesBack(process.ribbon, term));
}

function goesBack(ribbon: RoleChange | undefined, term: number | undefined): boolean {
  return term !== undefined && term < (ribbon?.term ?? 0);
}

/**
 * Drops the roles of processes that mix several members or groups, and hearsay (one process reporting another's role)
 * that adds nothing. In hearsay, member names are replaced with lane names.
 */
function cleanedUpRoles(
  changes: readonly RoleChange[],
  processes: ReadonlyMap<string, Process>,
  entries: readonly Entry[],
): Roles {
  const mixed = new Set([...processes].filter(([, { isMixed }]) => isMixed).map(([host]) => host));
  const hostOf = new Map([...processes].map(([host, { member }]) => [member, host]));
  const keyOf = ({ host, role, term }: RoleChange) => `${role} ${term} ${host}`;
  const kept = changes.filter(({ entry }) => !mixed.has(entries[entry]?.host ?? ''));
  const known = new Set(kept.filter(({ isHearsay }) => !isHearsay).map(keyOf));
  const roles: RoleChange[] = [];
  for (const change of kept) {
    const named = change.isHearsay ? { ...change, host: hostOf.get(change.host) ?? change.host } : change;
    if (!named.isHearsay || !known.has(keyOf(named))) roles.push(named);
    if (named.isHearsay) known.add(keyOf(named));
  }
  return { roles, mixedRoles: [...mixed] };
}

function termOf(line: Line, find: Finder): number | undefined {
  const found = find(line);
  const digits = found === undefined ? undefined : /^\D*(\d{1,15})\D*$/.exec(textOf(line, found))?.[1];
  return digits === undefined ? undefined : Number(digits);
}
