/** What may stand at the caret of a goal. */

import { own } from '../../../core/base/own.ts';
import { COMPARISONS, FUNCTIONS, isComparison } from '../../../core/language/expression.ts';
import { DOWN, EVENT_WORDS, QUANTIFIERS } from '../../../core/sim/goal/goal.ts';
import type { GoalNames } from '../../../core/sim/goal/names.ts';
import { valueText } from '../../../core/sim/goal/print-value.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { ordinalIn } from '../../../core/sim/selection/selection.ts';
import { roleWord } from '../../../core/sim/staging/roles.ts';
import { tokensOf } from './goal-text.ts';
import { type Samples, valuesOf } from './samples.ts';

export interface Completion {
  readonly text: string;
  /** The fields of an event, or some values of a field. */
  readonly detail?: string;
}

export interface Completions {
  /** The word at the caret, which a completion replaces. */
  readonly from: number;
  readonly to: number;
  readonly options: readonly Completion[];
}

/** An open bracket, or the whole goal. Changed while the text is read. */
interface Level {
  /** The word before the bracket. */
  readonly opener: string;
  /** The words since the last `and` or the like. */
  phrase: string[];
  /** The name of a variable is empty in `count(role = leader)`. */
  variables: readonly string[];
}

export type Declared = Pick<ProtocolDefinition, 'rolesOf' | 'fieldNotes'>;

interface Context {
  readonly names: GoalNames;
  readonly samples: Samples;
  readonly protocol: Declared;
  readonly variables: readonly string[];
  readonly joiners: readonly Completion[];
}

/** These stand for a closed bracket. */
const VALUE = '#value';
const CONDITION = '#condition';
const STARTS_PHRASE = ['and', 'or', 'not', 'then', 'while'];
const MAX_DETAILS = 3;

export function completionsAt(
  text: string,
  caret: number,
  names: GoalNames,
  samples: Samples,
  protocol: Declared = {},
): Completions {
  // A hyphen after a field or a number is a minus.
  const typed = /(?:[\p{L}_]+-)*[\p{L}\d_]*(?:\.[\p{L}\d_]*)?$/u.exec(text.slice(0, caret))?.[0] ?? '';
  const from = caret - typed.length;
  const to = caret + (typed === '' ? 0 : (/^[\p{L}\d_]*/u.exec(text.slice(caret))?.[0].length ?? 0));
  const levels = levelsOf(text.slice(0, from));
  const variables = levels.flatMap((level) => level.variables);
  const joiners = plain([...(levels.length > 1 ? [')'] : []), 'and', 'or', 'then']);
  const context = { names, samples, protocol, variables, joiners };
  const [owner = '', field] = typed.split('.');
  const all = field === undefined || /^\d/.test(owner) ? after(levels.at(-1), context) : fieldsOf(owner, context);
  const options = all.filter((one) => one.text.replace(/^"/, '').toLowerCase().startsWith(typed.toLowerCase()));
  return { from, to, options };
}

/** The text with a completion, and the new place of the caret. */
export function completed(text: string, { from, to }: Completions, word: string): readonly [string, number] {
  const before = text.slice(0, from);
  const start = word === ')' ? before.trimEnd() : before.replace(/[^\s([]$/, '$& ');
  const head = `${start}${word}${/[.(]$/.test(word) ? '' : ' '}`;
  return [head + text.slice(to).trimStart(), head.length];
}

function levelsOf(text: string): readonly Level[] {
  let level: Level = { opener: '', phrase: [], variables: [] };
  const outer: Level[] = [];
  // A name with hyphens is one word.
  for (const { word } of tokensOf(text.replace(/(?<=\p{L})-(?=\p{L})/gu, '_'))) {
    if (word === '(' || word === '[') {
      const opener = word === '[' ? word : isFunction(level.phrase.at(-1)) ? (level.phrase.pop() ?? '') : '';
      outer.push(level);
      level = { opener, phrase: [], variables: QUANTIFIERS.some((one) => one === opener) ? [''] : [] };
    } else if (word === ')' || word === ']') {
      const isCondition = ['some', 'all', 'once'].includes(level.opener) || (level.opener === '' && isWhole(level));
      level = outer.pop() ?? level;
      level.phrase.push(isCondition ? CONDITION : VALUE);
    } else if (word === ':') {
      level.variables = level.phrase.filter((one) => one !== ',');
      level.phrase = [];
    } else if (STARTS_PHRASE.includes(word)) level.phrase = [];
    else if (isOrdinal(level.phrase) && EVENT_WORDS.some((one) => one === word)) level.phrase = [word];
    else level.phrase.push(word);
  }
  return [...outer, level];
}

function after(level: Level | undefined, context: Context): readonly Completion[] {
  if (level === undefined || level.opener === '[') return [];
  const { phrase, opener } = level;
  if (isOrdinal(phrase)) return plain(EVENT_WORDS);
  const last = phrase.at(-1);
  const isArgument = FUNCTIONS.some((one) => one === opener);
  const event = EVENT_WORDS.find((one) => one === phrase[0]);
  if (last === undefined && !isArgument)
    return [...operands(context), ...plain(['count(', 'some(', 'all(', ...EVENT_WORDS, 'length(', 'once(', 'not'])];
  if (last === undefined || /^[-+*/,]$/.test(last)) return operands(context);
  if (isArgument) return plain([')']);
  if (event !== undefined) return inEvent(event, phrase.slice(1), context);
  if (isComparison(last)) {
    const [field = '', owner = ''] = (phrase.at(-2) ?? '').split('.').reverse();
    return valuesAfter(ownersOf(owner, context), field, context);
  }
  return isWhole(level) ? context.joiners : plain(COMPARISONS);
}

function inEvent(word: (typeof EVENT_WORDS)[number], rest: readonly string[], context: Context): readonly Completion[] {
  const { names, samples, variables, joiners } = context;
  const seen = [...samples.keys()].filter((key) => key.startsWith(`${word} `));
  const known = names.events[word] ?? seen.map((key) => key.slice(word.length + 1));
  const name = known.find((one) => one.replaceAll('-', '_') === rest[0]?.replaceAll('-', '_'));
  const owners = name === undefined ? seen : [`${word} ${name}`];
  const fieldsIn = (keys: readonly string[]) => [
    ...new Set(keys.flatMap((key) => [...(samples.get(key)?.keys() ?? [])])),
  ];
  const last = rest.at(-1);
  if (last === undefined && known.length > 0)
    return known.map((text) => ({ text, detail: fieldsIn([`${word} ${text}`]).join(', ') }));
  if (last !== undefined && isComparison(last)) return valuesAfter(owners, rest.at(-2) ?? '', context);
  const isMessage = word === 'send' || word === 'receive';
  if (last === 'on' || last === 'to' || last === 'from') {
    const servers = word === 'operation' || word === 'respond' ? [] : [...names.fields.keys()];
    const roles = servers.length === 0 || word === 'crash' ? [] : roleWords(names);
    return plain([...variables.filter((one) => one !== ''), ...servers, ...names.clients, ...roles]);
  }
  const fields = fieldsIn(owners);
  const isNameOrValue = (rest.length === 1 && name !== undefined) || isComparison(rest.at(-2) ?? '');
  if (fields.includes(last ?? '') && !isNameOrValue) return plain(COMPARISONS);
  const places = (isMessage ? ['from', 'to'] : ['on']).filter((one) => !rest.includes(one));
  return [
    ...plain(places),
    ...fields.map((one) => withValues(one, owners, one, samples)),
    { text: 'while' },
    ...joiners,
  ];
}

function valuesAfter(owners: readonly string[], field: string, context: Context): readonly Completion[] {
  const { names, protocol } = context;
  const isOwn = (role: string) => role === DOWN || owners.some((id) => protocol.rolesOf?.(id).includes(role) ?? true);
  // The owners of an event's field are no processes.
  const isOfProcess = owners.some((id) => names.fields.has(id));
  if (field === 'role' && names.roles !== undefined)
    return plain(names.roles.filter((role) => !isOfProcess || isOwn(role)).map(valueText));
  return [...plain(valuesOf(context.samples, owners, field)), ...operands(context)];
}

function operands(context: Context): readonly Completion[] {
  const { variables, names } = context;
  const owners = [...variables.filter((one) => one !== ''), ...names.fields.keys()];
  return [...fieldsOf('', context), ...plain(owners.map((one) => `${one}.`))];
}

/** `owner` is a process or a variable. */
function fieldsOf(owner: string, context: Context): readonly Completion[] {
  const { names, samples, protocol, variables } = context;
  const owners = owner === '' && !variables.includes('') ? [] : ownersOf(owner, context);
  const prefix = owner === '' ? '' : `${variables.includes(owner) ? owner : owners[0]}.`;
  const fields = new Set(owners.flatMap((id) => names.fields.get(id) ?? []));
  return [...fields].map((field) => {
    const { text, detail } = withValues(prefix + field, owners, field, samples);
    return { text, detail: [own(protocol.fieldNotes ?? {}, field), detail].filter(Boolean).join(': ') };
  });
}

function ownersOf(owner: string, { names, variables }: Context): readonly string[] {
  return [...names.fields.keys()].filter((id) => variables.includes(owner) || id.toLowerCase() === owner.toLowerCase());
}

function withValues(text: string, owners: readonly string[], field: string, samples: Samples): Completion {
  const values = valuesOf(samples, owners, field);
  return { text, detail: [...values.slice(0, MAX_DETAILS), ...(values.length > MAX_DETAILS ? ['…'] : [])].join(', ') };
}

function isWhole({ phrase }: Level): boolean {
  return (
    phrase.some((word) => word === CONDITION || isComparison(word)) || EVENT_WORDS.some((one) => one === phrase[0])
  );
}

function isOrdinal(phrase: readonly string[]): boolean {
  return ordinalIn(phrase.join('')) !== undefined;
}

function isFunction(word: string | undefined): boolean {
  return [...QUANTIFIERS, ...FUNCTIONS, 'once'].some((one) => one === word);
}

/** The roles that can stand for a process. For code, any of its texts may be one, except a kind of message. */
export function roleWords({ roleNames, events }: GoalNames): readonly string[] {
  const roles = roleNames.filter((role) => /^[a-z][\w-]*(?: \w+)?$/i.test(role) && !events.send?.includes(role));
  return [...new Set(roles.map(roleWord))];
}

export function plain(words: readonly string[]): readonly Completion[] {
  return words.map((text) => ({ text }));
}
