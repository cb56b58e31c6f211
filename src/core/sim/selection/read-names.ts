/** Reads the names in goals, conditions, queries, measures and marks. Each function gives the known spelling, or fails. */

import { own } from '../../base/own.ts';
import { listed, quote, unknownWord } from '../../base/sentences.ts';
import { misunderstand } from '../../language/words.ts';
import type { ProcessId } from '../../model/scenario.ts';
import { spelled } from '../goal/known-words.ts';
import type { GoalNames } from '../goal/names.ts';
import { readRole, roleWord } from '../staging/roles.ts';

export function readEventName(word: string, kind: string, { events }: GoalNames): string {
  const known = own(events, kind);
  const other = respelled(word, known ?? [word])
    ? undefined
    : Object.entries(events).find(([, names]) => names?.includes(word));
  if (other === undefined) return oneOf(word, known, `not a name that can follow "${kind}"`);
  return misunderstand(
    `${quote(word)} is not a name that can follow "${kind}"${listed(known ?? [])}; it follows "${other[0]}"`,
  );
}

export function readProcess(word: string, names: GoalNames): ProcessId {
  const known = processesOf(names);
  const roles = names.roles?.map(roleWord) ?? [];
  if (/\d$/.test(word) || roles.length === 0 || readRole(word, names.roleNames))
    return oneOf(word, known, 'not a process of this run');
  return (
    respelled(word, known) ??
    misunderstand(unknownWord(word, `not a process of this run${listed(known)}, nor a role`, roles))
  );
}

/** The role that a word after `on`, `to` or `from` stands for, if any. A process's own name comes first. */
export function roleAtPlace(word: string, names: GoalNames): string | undefined {
  const read = spelled(word, processesOf(names)) ? undefined : readRole(word, names.roleNames);
  return read?.rank === undefined ? read?.role : undefined;
}

export function readRoleName(word: string, { roles }: GoalNames): string {
  return oneOf(word, roles, 'not a role');
}

/** Without `known`, any word is a name. */
export function oneOf(word: string, known: readonly string[] | undefined, what: string): string {
  return known === undefined ? word : (respelled(word, known) ?? misunderstand(unknownWord(word, what, known)));
}

/** The known word that differs at most in its capitals, hyphens, underscores and blanks. */
export function respelled(word: string, known: readonly string[]): string | undefined {
  const joined = (name: string) => name.toLowerCase().replace(/[-_ ]/g, '');
  return spelled(word, known) ?? known.find((one) => joined(one) === joined(word));
}

function processesOf({ fields, clients }: GoalNames): readonly ProcessId[] {
  return [...fields.keys(), ...clients];
}
