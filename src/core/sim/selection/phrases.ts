/** The events and states of a scenario as valid phrases, to propose for a `text` that cannot be read. */

import { own } from '../../base/own.ts';
import { listed } from '../../base/sentences.ts';
import type { Phrase } from '../../language/related.ts';
import type { ProcessId } from '../../model/scenario.ts';
import { DOWN, EVENT_WORDS } from '../goal/goal.ts';
import { spelled } from '../goal/known-words.ts';
import type { GoalNames } from '../goal/names.ts';
import { roleWord } from '../staging/roles.ts';

const NAMELESS = ['crash', 'restart', 'pause', 'resume', 'lost'];

/** If the text names one process or role, the events happen there. `before` is put in front of each. */
export function eventPhrases(text: string, names: GoalNames, before = ''): readonly Phrase[] {
  const { events, roles = [] } = names;
  const holder = roles.find(
    (role) => /^\w+$/.test(role) && new RegExp(`(?:^(?:the |an? )?|\\b(?:on|to|from|by) )${role}\\b`, 'i').test(text),
  );
  const process = processIn(text, names) ?? holder;
  const end = process && new RegExp(`\\b(to|from) ${process}\\b`, 'i').exec(text)?.[1]?.toLowerCase();
  const phrase = (event: string, name: string): Phrase => {
    const isClients = /^(?:operation|respond)/.test(event);
    const isMessage = /^(?:send|receive|lost)/.test(event);
    const isOwnRole = process === holder && (name === holder || event === 'crash');
    const fits = process && (isMessage || isClients === names.clients.includes(process));
    return {
      text: `${before}${event}${fits && !isOwnRole ? ` ${(isMessage && end) || 'on'} ${process}` : ''}`,
      name,
      core: event,
    };
  };
  return [
    ...NAMELESS.map((kind) => phrase(kind, kind)),
    ...EVENT_WORDS.flatMap((kind) =>
      (events[kind] ?? []).filter((name) => name !== 'crashed').map((name) => phrase(`${kind} ${name}`, name)),
    ),
    ...roles.filter((role) => role !== DOWN).map((role) => phrase(`step role role=${roleWord(role)}`, role)),
  ];
}

export function statePhrases(text: string, names: GoalNames): readonly Phrase[] {
  const named = processIn(text, names);
  const process = named !== undefined && names.fields.has(named) ? named : undefined;
  const word = (/\b(?:two|both|three|majority|[2-9](?= [a-z]))\b/i.exec(text) ?? [])[0]?.toLowerCase();
  const least = word && (own({ two: '2', both: '2', three: '3', majority: '…' }, word) ?? word);
  const quantifier = /\b(?:all|every\w*)\b/i.test(text) ? 'all' : 'some';
  const state = (test: string) =>
    process ? `${process}.${test}` : least ? `count(${test}) >= ${least}` : `${quantifier}(${test})`;
  const fields = [...names.fields].flatMap(([id, some]) => ((process ?? id) === id ? some : []));
  const roles = names.roles ?? [];
  const [test = '= …'] = /[<>!=]{1,2} ?\d+$/.exec(text) ?? [];
  const owner = roles.find((role) => text.toLowerCase().includes(`${role}.`));
  return [
    ...roles
      .filter((role) => !text.includes(`= ${role}`))
      .map((role) => ({ text: state(`role = ${roleWord(role)}`), name: role })),
    ...[...new Set(fields)]
      .filter((field) => !roles.includes(field) && (owner || !text.includes(`.${field}`)))
      .map((field) => ({ text: state(`${owner ? `role = ${owner} and ` : ''}${field} ${test}`), name: field })),
  ];
}

/** The claim or situation that the text names by its whole id. */
export function idIn(text: string, ids: readonly string[]): string | undefined {
  return text.split(' ').find((word) => ids.includes(word));
}

/** For a text that has no known word. */
export function tellEventNames({ events: { step = [], send = [], timer = [] } }: GoalNames): string {
  return `This protocol has steps${listed(step)}, messages${listed(send)} and timers${listed(timer)}`;
}

function processIn(text: string, { words }: GoalNames): ProcessId | undefined {
  const named = text.split(/\W+/).flatMap((word) => (word !== 'a' && spelled(word, words.processes)) || []);
  return new Set(named).size === 1 ? named[0] : undefined;
}
