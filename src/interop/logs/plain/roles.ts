/** Follows each process's role through an execution, as far as its lines say. */
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Writable } from '../../../core/base/writable.ts';
import { type Finder, finderOf } from './find.ts';
import { type Line, lineAt, textOf } from './line.ts';
import { type PlainExecution, type PlainLog, ROLES, type RoleChange } from './plain-log.ts';
import { type Statement, statementOf } from './role-phrases.ts';
import { type Entry, LINES_PER_SLICE } from './sections.ts';

export function roleFinder({ rules, hints }: Pick<PlainLog, 'rules' | 'hints'>): (line: Line) => Statement | undefined {
  return (line) => {
    for (const role of ROLES) {
      const found = finderOf(rules, role)(line);
      if (found && !finderOf(hints.refused, role)(line))
        return statementOf(line) ?? { ...found, role, kind: 'plain', member: undefined };
    }
    return undefined;
  };
}

export function* rolesOf(
  log: Pick<PlainLog, 'text' | 'rules' | 'hints'>,
  entries: readonly Entry[],
): Pieces<Pick<PlainExecution, 'roles' | 'mixedRoles'>> {
  const roles: Writable<RoleChange>[] = [];
  const open = new Map<string, Writable<RoleChange>>();
  const terms = new Map<string, number | undefined>();
  const findRole = roleFinder(log);
  const findTerm = finderOf(log.rules, 'term');
  const findPointed = finderOf(log.hints.rules, 'term');
  for (const [entry, { host, from }] of entries.entries()) {
    if (entry % LINES_PER_SLICE === 0) yield;
    if (host === undefined) continue;
    const line = lineAt(log.text, from);
    const ribbon = open.get(host);
    if (ribbon !== undefined) ribbon.until = entry;
    terms.set(host, termOf(line, findPointed) ?? terms.get(host));
    const said = findRole(line);
    if (said === undefined) continue;
    const isHearsay = said.kind === 'hearsay';
    const term = termOf(line, findTerm) ?? (said.role === 'leader' ? terms.get(host) : undefined);
    const change = {
      entry,
      until: entry,
      host: isHearsay ? (said.member ?? '') : host,
      role: said.role,
      term,
      isHearsay,
    };
    roles.push(change);
    if (!isHearsay) open.set(host, change);
  }
  return { roles, mixedRoles: [] };
}

function termOf(line: Line, find: Finder): number | undefined {
  const found = find(line);
  const digits = found === undefined ? undefined : /^\D*(\d{1,15})\D*$/.exec(textOf(line, found))?.[1];
  return digits === undefined ? undefined : Number(digits);
}
