/** Follows each process's role through an execution, as far as its lines say. */
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Writable } from '../../../core/base/writable.ts';
import { type Finder, finderOf } from './find.ts';
import { type Line, textOf } from './line.ts';
import type { PlainExecution, RoleChange } from './plain-log.ts';
import { contradicts, groupOf, isEnd, isStart } from './role-ends.ts';
import { type Reading, roleFinder } from './role-finder.ts';
import type { Statement } from './role-phrases.ts';
import { type Entry, LINES_PER_SLICE } from './sections.ts';

type Roles = Pick<PlainExecution, 'roles' | 'mixedRoles'>;

/** What a process's lines have said so far. */
interface Process {
  ribbon?: Writable<RoleChange> | undefined;
  /** It logs every change of its role. */
  usesLibrary?: boolean;
  pointedTerm?: number | undefined;
  member?: string | undefined;
  group?: string | undefined;
  isMixed?: boolean;
}

export function* rolesOf(log: Reading, entries: readonly Entry[], hosts: readonly string[]): Pieces<Roles> {
  const roles: RoleChange[] = [];
  const processes = new Map<string, Process>(hosts.map((host) => [host, {}]));
  const findRole = roleFinder(log, hosts);
  const findTerm = finderOf(log.rules, 'term');
  const findPointedTerm = finderOf(log.hints.rules, 'term');
  for (const [entry, { host = '', first: line }] of entries.entries()) {
    if (entry % LINES_PER_SLICE === 0) yield;
    const process = processes.get(host);
    if (process === undefined) continue;

    const said = findRole(line, host);
    process.pointedTerm = termOf(line, findPointedTerm) ?? process.pointedTerm;
    if (said === undefined || said.kind === 'hearsay') extendRibbon(process, line, entry);
    if (said === undefined) continue;
    const change = { entry, until: entry, host, role: said.role, term: termOf(line, findTerm), isHearsay: false };
    if (said.kind === 'hearsay') {
      roles.push({ ...change, host: said.member ?? '', isHearsay: true });
      continue;
    }
    // A leader has the term in which it stood. A candidate or follower often begins a new one.
    if (said.role === 'leader') change.term ??= process.pointedTerm;
    else process.pointedTerm = termOf(line, findPointedTerm);
    noteIdentity(process, said, groupOf(line), change.term);
    if (beginRibbon(process, change)) roles.push(change);
  }
  return settled(roles, processes, entries);
}

function extendRibbon(process: Process, line: Line, entry: number): void {
  const { ribbon } = process;
  if (ribbon === undefined) return;
  const message = textOf(line, line.message);
  const hadEnded = isStart(message) || (process.usesLibrary !== true && contradicts(line, ribbon));
  if (!hadEnded) ribbon.until = entry;
  if (hadEnded || isEnd(message, ribbon)) process.ribbon = undefined;
}

/** False: the line repeats what the ribbon says. */
function beginRibbon(process: Process, change: Writable<RoleChange>): boolean {
  const { ribbon } = process;
  // "wins the election" is often followed at once by "becomes leader in term 2".
  if (ribbon?.role === 'leader' && change.role === 'leader' && ribbon.until === ribbon.entry)
    ribbon.term ??= change.term;
  if (ribbon !== undefined && !goesBack(ribbon, change.term)) ribbon.until = change.entry;
  const keepsTerm = change.term === ribbon?.term || (change.role === 'leader' && change.term === undefined);
  if (ribbon?.role === change.role && keepsTerm) return false;
  process.ribbon = change;
  return true;
}

function noteIdentity(
  process: Process,
  { kind, member }: Statement,
  group: string | undefined,
  term: number | undefined,
): void {
  process.usesLibrary ||= kind === 'library';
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

/** Leaves out the mixed processes, and hearsay that adds nothing. Hearsay calls a member by the name of its lane. */
function settled(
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
