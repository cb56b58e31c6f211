/** Finds the processes that roles stand for. */

import { fail, ok, type Result } from '../../base/result.ts';
import type { ProcessId } from '../../model/scenario.ts';
import { DOWN } from '../goal/goal.ts';
import { type Line, processesIn, withProcesses } from './lines.ts';
import { IT, REST } from './written.ts';

/** A process that is down has the role that it crashed in. */
export interface Holder {
  readonly id: ProcessId;
  readonly role: string;
  readonly epoch?: number | undefined;
  readonly isDown: boolean;
}

export interface RoleContext {
  readonly holders: readonly Holder[];
  readonly clients: readonly ProcessId[];
  readonly it: ProcessId | undefined;
}

/** A role as one word, since blanks and hyphens separate the parts of a line: `inDoubt`. */
export function roleWord(role: string): string {
  return role.replace(/[-_ ]+(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** `follower2` is the second follower. */
export function readRole(word: string, roles: readonly string[]): { role: string; rank?: number } | undefined {
  const named = (name = '') => roles.find((role) => roleWord(role).toLowerCase() === name.toLowerCase());
  const whole = named(word);
  if (whole !== undefined) return { role: whole };
  const [, name, rank] = /^(.+?)([1-9]\d?)$/.exec(word) ?? [];
  const role = name && named(name);
  return role ? { role, rank: Number(rank) } : undefined;
}

/** The highest epoch first, and then as listed. */
export function holdersOf(role: string, holders: readonly Holder[], areDown = false): readonly ProcessId[] {
  return holders
    .filter((one) => (role === DOWN && one.isDown) || (one.role === role && one.isDown === areDown))
    .sort((a, b) => (b.epoch ?? -1) - (a.epoch ?? -1))
    .map(({ id }) => id);
}

/** A different process for each word. Fails with the word that stands for nobody. */
export function resolveRoles(
  words: readonly string[],
  { holders, clients, it }: RoleContext,
  areDown = false,
): Result<ProcessId[], string> {
  const isName = (word: string) => clients.includes(word) || holders.some(({ id }) => id === word);
  const roles = [...holders.map(({ role }) => role), DOWN];
  const choices = words.map((word) => {
    if (isName(word) || word === REST) return [word];
    const { role = '', rank } = readRole(word, roles) ?? {};
    const all = word === IT ? [it] : holdersOf(role, holders, areDown);
    return rank === undefined ? all : all.slice(rank - 1, rank);
  });
  const ids = words.map((word) => (isName(word) ? word : ''));
  // Words with one meaning choose first, so that `follower` in `follower,it` is another one.
  const open = [...choices.entries()].sort(([, a], [, b]) => a.length - b.length).filter(([place]) => !ids[place]);
  for (const [place, some] of open) {
    const id = some.find((one) => one !== undefined && !ids.includes(one));
    if (id === undefined) return fail(words[place] ?? '');
    ids[place] = id;
  }
  return ok(ids);
}

/** The line with a process for each role. */
export function withRolesResolved<One extends Line>(written: One, context: RoleContext): Result<One, string> {
  const { holders, clients } = context;
  const kind = 'kind' in written ? written.kind : undefined;
  const ids = resolveRoles(processesIn(written), context, kind === 'restart');
  if (!ids.ok) return ids;
  const named = [...ids.value];
  const line = withProcesses(written, () => ids.value.shift() ?? '');
  const hasClient = named.some((id) => clients.includes(id));
  if (hasClient && (kind === 'wipe' || kind === undefined)) return fail(IT);
  const servers = holders.map(({ id }) => id);
  if (!('groups' in line) || !named.includes(REST) || servers.includes(REST)) return ok(line);
  // Clients reach both sides, unless the line places one of them.
  const rest = [...servers, ...(hasClient ? clients : [])].filter((id) => !named.includes(id));
  const groups = line.groups.map((group) => group.flatMap((id) => (id === REST ? rest : id)));
  return groups.some((group) => group.length === 0) ? fail(REST) : ok({ ...line, groups });
}
