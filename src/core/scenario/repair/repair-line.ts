/** Rewrites one loosely typed line into the grammar that `read-line.ts` accepts. */

import { own } from '../../base/own.ts';
import { MARK_KINDS } from '../../model/mark.ts';
import { rulesOf } from '../../rules/listing.ts';
import { promptsOf } from '../../sim/protocol/runtime.ts';
import type { OwnOperation } from '../../sim/protocol/syntax.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import {
  FAULT_SYNTAX,
  type FaultSyntax,
  FILTERING,
  HEADER_FIELDS,
  MARK_FIELDS,
  MODEL_FIELDS,
  NETWORK_FIELDS,
  OPTION_FIELDS,
  PLOT_FIELDS,
} from '../fault-syntax.ts';
import { FAULT_KINDS, INTERVALS, PROCESS_MODELS, TIMINGS, TRANSPORTS } from '../json/json-schema.ts';
import { oldNames } from '../old-names.ts';
import type { FieldKind } from '../text/fields.ts';
import { STATEMENTS } from '../text/read-line.ts';
import { CAS_FIELDS } from '../text/read-timed-line.ts';
import { optionNamed } from '../validate/check-options.ts';
import { withValuesQuoted } from './repair-mark.ts';
import {
  isSelection,
  operationsOf,
  repairProcesses,
  repairSelection,
  splitCondition,
  takeDurations,
  takeVia,
  type Vocabulary,
} from './repair-staged.ts';
import {
  DURATIONS,
  matchName,
  plain,
  repairDurations,
  repairList,
  repairValue,
  withoutPunctuation,
} from './repair-value.ts';
import { type ShownNames, titlesOf, withIds } from './shown-names.ts';

/** The keys that a line accepts, and the named values of each. */
interface Fields {
  readonly kinds: Readonly<Record<string, FieldKind>>;
  readonly choices?: (key: string) => readonly string[];
  readonly titles?: ShownNames;
  readonly unitOf?: (key: string) => string | undefined;
  readonly isList?: (key: string) => boolean;
}

/** A pattern for the boundary before a word, for `withIds`. */
const WORD_START = '^|[ ,;]';

const ARGUMENT_FIELDS = {
  server: 'cast',
  servers: 'cast',
  text: 'word',
  position: 'integer',
  integer: 'integer',
} as const;
export const SYSTEM_CHOICES = {
  transport: TRANSPORTS,
  timing: TIMINGS,
  process: PROCESS_MODELS,
  serviceTimes: INTERVALS,
  arrivals: INTERVALS,
};
const TIME = new RegExp(`^(?:@ ?|(?:at|from|t) ?[ =:] ?)?(?<time>${DURATIONS})(?: ?[:,]| -)? (?<rest>.*)$`, 'i');

/** This and the next two functions take a line without comments, with single spaces, and with quoted texts masked. */
export function repairHeader(line: string, protocolNamed: (id: string) => ProtocolDefinition | undefined): string {
  const [first, rest] = firstWord(plain(line).replace(/^protocol ?[ =:] ?/i, ''));
  const id = withoutPunctuation(first).toLowerCase();
  const options = optionFields(protocolNamed(id));
  return `${id} ${repairPairs(rest, { ...options, kinds: { ...options.kinds, ...HEADER_FIELDS } })}`;
}

/**
 * Replaces the titles of flaws and options with their ids in a `break` or `set` line. It takes the raw line, because a
 * title may contain quotes, a process name or a statement keyword.
 */
export function withTitlesAsIds(line: string, protocol: ProtocolDefinition): string {
  if (/^break[^"@]*$/i.test(line)) return withIds(line, titlesOf(protocol.flaws), WORD_START, '$|[ ,;.]');
  return /^set /i.test(line) ? withKeys(line, optionFields(protocol), '^set ') : line;
}

export function isTimed(line: string): boolean {
  return line.startsWith('@') || TIME.test(plain(line));
}

export function repairLine(line: string, vocabulary: Vocabulary): string {
  if (isTimed(line)) return repairTimed(line, vocabulary);
  const [first, rest] = firstWord(line);
  const statement = matchName(first, [...STATEMENTS, 'when']);
  const choices = (key: string) => own<readonly string[]>(SYSTEM_CHOICES, key) ?? [];
  switch (statement) {
    case 'when':
      return `when ${repairConditional(rest, vocabulary)}`;
    case 'network':
      return `network ${repairPairs(rest, { kinds: NETWORK_FIELDS, choices })}`;
    case 'model':
      return `model ${repairPairs(rest, { kinds: MODEL_FIELDS, choices })}`;
    case 'set':
    case 'initial':
      return `${statement} ${repairSettings(statement, rest, vocabulary)}`;
    case 'name': {
      const [process, name] = firstWord(rest.replace(/^(\w+) ?= ?/, '$1 '));
      return `name ${matchName(process, vocabulary.cast)} ${/^\p{L}[^"]*$/u.test(name) ? JSON.stringify(name) : name}`;
    }
    case 'rule':
      return `rule ${repairRule(rest, vocabulary)}`;
    case 'goal':
      return `goal ${inQuotes(rest)}`;
    case 'mark': {
      const [kind, pairs] = firstWord(rest);
      return `mark ${matchName(kind, MARK_KINDS)} ${withValuesQuoted(pairs, Object.keys(MARK_FIELDS)) ?? repairPairs(pairs, { kinds: MARK_FIELDS })}`;
    }
    case 'plot':
      return `plot ${withValuesQuoted(rest, Object.keys(PLOT_FIELDS)) ?? repairPairs(rest, { kinds: PLOT_FIELDS })}`;
    case 'vary':
      return `vary ${rest.replace(/^([\w.-]+) ?[=:] ?/, '$1 ')}`;
    case 'break': {
      const known = vocabulary.protocol?.flaws.map(({ id }) => id) ?? [];
      const flaws = withoutPunctuation(plain(rest)).split(/[ ,]+/);
      return `break ${flaws.map((flaw) => matchName(flaw, known)).join(' ')}`;
    }
    default:
      return `${statement} ${rest}`;
  }
}

function repairRule(text: string, { protocol, cast, names }: Vocabulary): string {
  const known = rulesOf(protocol ?? {}).map(({ id }) => id);
  const [first, rest] = firstWord(withIds(text, names, '^', ':? '));
  const process = matchName(first, cast);
  const isRule = (word: string) => known.includes(matchName(plain(word), known));
  const isForOne = !isRule(first) && !rest.startsWith('"') && (cast.includes(process) || isRule(firstWord(rest)[0]));
  const [id, expression] = firstWord((isForOne ? rest : text).replace(/^([\w-]+) ?= ?/, '$1 '));
  return `${isForOne ? `${process} ` : ''}${matchName(plain(id), known)} ${inQuotes(expression)}`;
}

function inQuotes(expression: string): string {
  return expression.startsWith('"') ? expression.replace(/[.,]$/, '') : JSON.stringify(expression);
}

/** Splits off the first word, dropping a colon after it. */
export function firstWord(line: string): readonly [word: string, rest: string] {
  const [, word = '', rest = ''] = /^([^ :：]*)(?: ?[:：])? ?(.*)$/s.exec(line) ?? [];
  return [word, rest];
}

function repairSettings(statement: 'set' | 'initial', text: string, { protocol, cast, names }: Vocabulary): string {
  const [first, rest] = firstWord(withIds(text, names, '^', ':? [^=]+='));
  const process = matchName(first, cast);
  const [owner, pairs] = cast.includes(process) ? [process, rest] : ['', text];
  const isList = (key: string) => own(protocol?.initialKinds ?? {}, key) === 'list';
  if (statement === 'initial') return `${owner} ${repairPairs(pairs, { kinds: {}, isList }, 'stored')}`;
  return `${owner} ${repairPairs(pairs, optionFields(protocol))}`;
}

function optionFields(protocol: ProtocolDefinition | undefined): Fields {
  const kinds = protocol?.options.flatMap(({ id, kind }) =>
    [id, ...oldNames(protocol.id, 'option', id)].map((name) => [name, OPTION_FIELDS[kind]] as const),
  );
  const choices = (key: string) => {
    const option = protocol && optionNamed(protocol, key);
    return option?.kind === 'choice' ? option.choices : [];
  };
  const isList = (key: string) =>
    protocol?.options.some((one) => one.id === key && one.kind === 'text' && one.isList) ?? false;
  const unitOf = (key: string) => protocol && optionNamed(protocol, key)?.unit;
  return { kinds: Object.fromEntries(kinds ?? []), choices, isList, unitOf, titles: titlesOf(protocol?.options) };
}

/** Replaces each option title in the text with the option's key. */
function withKeys(text: string, { kinds, titles = [] }: Fields, before = WORD_START): string {
  return withIds(text, [...titles, ...Object.keys(kinds).map((key) => [key, key] as const)], before, ' ?[=:]');
}

function repairConditional(text: string, vocabulary: Vocabulary): string {
  const [rest, settings] = takeDurations(text, ['after', 'for']);
  const [condition, action] = splitCondition(rest, vocabulary) ?? [];
  if (condition === undefined) return text;
  // The action after a condition has the same syntax as after a time, so repair it with a dummy time.
  return `${condition}${repairTimed(`@0s ${action}`, vocabulary).slice('@0s'.length)} ${settings}`;
}

function repairTimed(written: string, vocabulary: Vocabulary): string {
  const { ownOperations = [] } = vocabulary.protocol ?? {};
  const verb = `[:：]? (${operationsOf(vocabulary).join('|')})s?(?: |[.,;]?$)`;
  // Keys and values are the user's data, so only the text before them is normalized.
  const verbAt = Math.max(0, written.search(new RegExp(verb, 'i')));
  const line = withIds(written.slice(0, verbAt), vocabulary.names, ' ', '$') + written.slice(verbAt);
  const request = new RegExp(String.raw`(?<! (?:to|from) )\b(c\d+)${verb}(.*)$`, 'i').exec(line);
  const head = request === null ? plain(line) : `${plain(line.slice(0, request.index))} `;
  const { time, rest = '' } = TIME.exec(head)?.groups ?? {};
  if (time === undefined) return line;
  const at = `@${repairDurations(time.trim())}`;
  if (request === null) {
    const [fault, length] = takeDurations(withoutPunctuation(rest), ['for']);
    return `${at} ${repairFault(fault, vocabulary)} ${length}`;
  }
  const [, client = '', op = '', operands = ''] = request;
  const everyIndex = operands.search(/ every[ =:]/i);
  const every = repairPairs(`${rest}${everyIndex < 0 ? '' : operands.slice(everyIndex)}`, {
    kinds: { every: 'duration' },
  });
  const given = everyIndex < 0 ? operands : operands.slice(0, everyIndex);
  const declared = ownOperations.find((one) => one.op === op.toLowerCase());
  const [values, via] = declared?.takes.via ? [given, ''] : takeVia(given, vocabulary);
  const repairedOperands = declared ? repairArguments(values, declared) : repairOperands(values);
  return `${at} ${every} ${client.toUpperCase()} ${op.toLowerCase()} ${repairedOperands} ${via}`;
}

/** Repairs `x = 1`, or `x expected=1 value=2` for a cas. */
function repairOperands(text: string): string {
  const [key, ...rest] = joinedAtEquals(text.replace(/\p{Cf}$/u, '')).split(' ');
  return `${key} ${repairPairs(rest.join(' '), { kinds: CAS_FIELDS })}`;
}

function repairArguments(text: string, { takes, unit }: OwnOperation): string {
  const names = Object.keys(takes);
  const kinds = Object.fromEntries(Object.entries(takes).map(([name, kind]) => [name, ARGUMENT_FIELDS[kind]]));
  const words = withoutPunctuation(plain(text)).split(' ');
  // The page shows arguments without their names, as in `add milk`, so accept that form too.
  const isBare = words.length === names.length && words.every((word) => /^[^=:]+$/.test(word) && !names.includes(word));
  const pairs = isBare ? names.map((name, place) => `${name}=${words[place]}`) : words;
  const repair = (part: string) => repairPairs(part, { kinds, unitOf: () => unit });
  if (!pairs.every((pair) => /^\w+=.*[^,]$/.test(pair))) return repair(pairs.join(' '));
  // Every word is a complete `name=value` pair, so a further `;` or `=` in a text argument is part of its value.
  return pairs.map((pair) => (own(takes, pair.slice(0, pair.indexOf('='))) === 'text' ? pair : repair(pair))).join(' ');
}

function repairFault(text: string, vocabulary: Vocabulary): string {
  const { protocol, cast } = vocabulary;
  const [first, rest] = firstWord(text);
  const kind = FAULT_KINDS.find((one) => one === first.toLowerCase());
  if (kind === undefined) return text;
  if (FILTERING.includes(kind) && isSelection(rest, vocabulary)) {
    const [selection, by] = takeDurations(rest, ['by']);
    return `${kind} ${repairSelection(selection, vocabulary)} ${by}`;
  }
  const shape = FAULT_SYNTAX[kind];
  const words = rest.split(' ');
  const startsPair = (word: string) =>
    /\w=/.test(word) || Object.hasOwn(shape.fields, matchName(firstWord(word)[0], Object.keys(shape.fields)));
  const split = [...words, 'end='].findIndex((word, index) => index > 0 && startsPair(word));
  const target = repairTarget(withoutPunctuation(repairProcesses(words.slice(0, split).join(' '), vocabulary)), shape);
  const choices = (key: string) => {
    if (protocol === undefined) return [];
    const timers = [...protocol.timers, ...promptsOf(protocol, target, cast)].map(({ name }) => name);
    return key === 'timer' ? timers : protocol.behaviours;
  };
  return `${kind} ${target} ${repairPairs(words.slice(split).join(' '), { kinds: shape.fields, choices, unitOf: (key) => (key === 'ppm' ? key : undefined) })}`;
}

function repairTarget(text: string, { target }: FaultSyntax): string {
  switch (target) {
    case 'nothing':
    case 'process':
      return text;
    case 'message':
      return text.replace(/ ?-{1,2}>? ?/, '-');
    case 'link':
      return text
        .replace(/ ?(?:<-{1,2}>|-{1,2}(?![->])) ?/, '-')
        .replace(/ ?-{1,2}> ?/, '->')
        .replace(/^([\w*]+) ?<-([\w*]+)$/, '$2->$1');
    case 'groups': {
      const groups = text.replace(/[\]})] ?,? ?[[{(]/g, '/').split(/[/|;]/);
      // Without a group separator, a space could separate either processes or groups, so nothing is repaired.
      return groups.length < 2 ? text : groups.map((group) => group.match(/[^ ,[\]{}()]+/g)?.join(',')).join('/');
    }
  }
}

/**
 * Repairs pairs such as `Seed: 42, duration = 1.5 s`. A value extends to the next key. `otherwise` is the kind of
 * unlisted keys.
 */
function repairPairs(text: string, fields: Fields, otherwise: FieldKind = 'word'): string {
  const { kinds, choices, unitOf, isList } = fields;
  const known = Object.keys(kinds);
  const pairs: { key: string | undefined; value: string[] }[] = [];
  const words = joinedAtEquals(fields.titles ? withKeys(text, fields) : text)
    .replace(/[,;，] ?(?=[A-Za-z][\w-]{0,63}=)/g, ' ')
    .split(' ');
  for (const [place, word] of words.entries()) {
    const [, name = '', mark, value = ''] = /^([^=:：]*)([=:：])?(.*)$/s.exec(word) ?? [];
    const key = matchName(name, known);
    const last = pairs.at(-1);
    // In `mss=20 bytes` the last word is a unit, and in `mss=20 bytes 100` a key.
    const isUnit = word === unitOf?.(last?.key ?? '') && !/^\d/.test(words[place + 1] ?? '');
    const expectsValue = last?.key !== undefined && (last.value.length === 0 || isUnit);
    if (mark === '=' || (known.includes(key) && !expectsValue)) pairs.push({ key, value: value === '' ? [] : [value] });
    else if (last !== undefined && word !== '') last.value.push(word);
    else if (word !== '') pairs.push({ key: undefined, value: [word] });
  }
  const repaired = pairs.map(({ key, value }) => {
    const written = value.join(' ');
    if (key === undefined || written === '') return key ?? written;
    if (isList?.(key) && otherwise === 'stored') return `${key}=${repairList(written)}`;
    if (isList?.(key)) return `${key}=${plain(written).replace(/ ?([,%]|->?) ?/g, '$1')}`;
    const names = choices?.(key) ?? [];
    const kind = own(kinds, key) ?? otherwise;
    const isName = kind === 'word' && names.length > 0;
    return `${key}=${isName ? matchName(withoutPunctuation(written).replaceAll(' ', '-'), names) : repairValue(kind, written, unitOf?.(key))}`;
  });
  return repaired.join(' ');
}

/** Removes spaces around `=`, unless the next word is itself a pair: `a= b=2` is missing a value. */
function joinedAtEquals(text: string): string {
  return text.replace(/ ?(?::=|[=＝])/g, '=').replace(/= (?![\w-]{1,64}=)/g, '=');
}
