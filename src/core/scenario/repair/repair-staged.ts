/** Repairs conditions, roles and kinds of message. As in `repair-line.ts`, quoted texts are masked. */

import type { ProcessId } from '../../model/scenario.ts';
import { MAX_RULE_LENGTH } from '../../rules/read-rule.ts';
import { DOWN } from '../../sim/goal/goal.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { isAddress } from '../../sim/staging/lines.ts';
import { readRole, roleWord } from '../../sim/staging/roles.ts';
import { IT, REST } from '../../sim/staging/written.ts';
import { FAULT_KINDS, OPERATIONS } from '../json/json-schema.ts';
import { DURATIONS, matchName, plain, repairDurations, withoutPunctuation } from './repair-value.ts';
import { type ShownNames, withIds } from './shown-names.ts';

/** The names that a line can use. Empty if the header is invalid. */
export interface Vocabulary {
  readonly protocol?: ProtocolDefinition;
  /** Processes and clients. */
  readonly cast: readonly ProcessId[];
  readonly names: ShownNames;
}

export const ORDINAL = String.raw`(?:first|second|third|\d{1,7}(?:st|nd|rd|th))`;
/** A condition that ends so goes on, even with a word such as `crash`. */
const UNFINISHED = new RegExp(`(?:[=<>(]|\\b(?:and|or|not|then|while|send|receive|step|timer|${ORDINAL}))$`, 'i');
const PLACE = /(?<![=<>] ?)\b(on|to|from) (?:the )?(\w+(?: ?, ?\w+\b(?! ?[=<>!.])){0,24})/gi;

export function operationsOf({ protocol }: Vocabulary): readonly string[] {
  return [...OPERATIONS, ...(protocol?.ownOperations ?? []).map(({ op }) => op)];
}

/** Splits what follows `when`, and puts the condition in quotes. undefined: no fault or request follows it. */
export function splitCondition(text: string, vocabulary: Vocabulary): readonly [string, string] | undefined {
  const [, quoted, action = ''] = /^("\d+") ?[,:，：]? ?(.+)$/.exec(text) ?? [];
  if (quoted !== undefined) return [quoted, action];
  const verb = `:? (?:${operationsOf(vocabulary).join('|')})s?\\b`;
  const line = withIds(text, vocabulary.names, ' ', verb);
  const start = new RegExp(` (?:(?:${FAULT_KINDS.join('|')})(?= [^=<>!]|$)|every[ =]+\\d|c\\d+${verb})`, 'gi');
  const starts = [...line.matchAll(start)].map(({ index }) => index);
  const at = starts.find((one) => !UNFINISHED.test(line.slice(Math.max(0, one - 12), one))) ?? starts.at(-1);
  if (at === undefined) return undefined;
  const condition = line.slice(0, at).replace(/^`|`?[,:]?$/g, '');
  return [`"${inSingleQuotes(condition).replaceAll('\\', '\\\\')}"`, line.slice(at + 1)];
}

/** Takes settings such as `for 1 s` out of the text. The word after an operation is a key, whatever it is called. */
export function takeDurations(text: string, keys: readonly string[]): readonly [rest: string, settings: string] {
  const before = `(?<!(?<!(?:drop|delay|duplicate|all|every|${ORDINAL})) (?:${OPERATIONS.join('|')})s?|=)`;
  const setting = `,? (${keys.join('|')}) ?[ =:] ?(${DURATIONS})(?<!\\d ?)[.,]?(?= |$)`;
  const settings: string[] = [];
  const rest = text.replace(new RegExp(before + setting, 'gi'), (_, key: string, value: string) => {
    settings.push(`${key.toLowerCase()}=${repairDurations(value)}`);
    return '';
  });
  return [rest, settings.join(' ')];
}

/** Takes `via the leader` from the end of a request's operands. */
export function takeVia(operands: string, vocabulary: Vocabulary): readonly [rest: string, setting: string] {
  const found = /(?<![=:]),? via ?[ =:] ?([^=]{1,64})$/i.exec(operands);
  const server = repairProcesses(withoutPunctuation(plain(found?.[1] ?? '')), vocabulary);
  return found && /^\w+$/.test(server) ? [operands.slice(0, found.index), `via=${server}`] : [operands, ''];
}

/** For a text that names only processes, by id, shown name or role. */
export function repairProcesses(text: string, vocabulary: Vocabulary): string {
  const { cast, names } = vocabulary;
  const roles = rolesOf(vocabulary).map((role) => [role, roleWord(role)] as const);
  return withIds(withIds(text, names), roles)
    .replace(/\bthe (?=\w)/gi, '')
    .replace(/\b[A-Za-z]\w*/g, (name) => matchName(matchName(name, cast), [...cast, ...roles.map(([, word]) => word)]));
}

/** Whether the target of a fault is meant as a kind of message, and not as an address. */
export function isSelection(target: string, { cast, names }: Vocabulary): boolean {
  const text = withIds(target, names);
  const [, sender = ''] = /^(\w+) ?-/.exec(text) ?? [];
  return !cast.includes(matchName(sender, cast)) && !isAddress(text.split(' ', 1)[0] ?? '');
}

/** The tests of fields stay as they are. */
export function repairSelection(text: string, vocabulary: Vocabulary): string {
  const types = vocabulary.protocol?.messages.map(({ type }) => type) ?? [];
  const isType = (word: string) => types.includes(matchName(word, types));
  const named = text
    .replace(/^(all|every|each|any|the) (?:the )?/i, (whole, word) => (isType(word) ? whole : ''))
    .replace(
      new RegExp(`^(${ORDINAL} )?([\\w-]+)(?: messages?(?! ?[\\w=<>!.]*[=<>]))?(?= |$)`, 'i'),
      (_, nth = '', type) => nth.toLowerCase() + matchName(type, types),
    );
  return inSingleQuotes(repairPlaces(named, vocabulary));
}

/** For a repaired line, whose texts are no longer masked. A condition with variables stays: one may look like a name. */
export function repairCondition(line: string, vocabulary: Vocabulary): string {
  return line.replace(/(?<=^when ")[^"\\:]+(?=" )/, (condition) =>
    condition.replace(/(['‘][^'‘’]*['’])|[^'‘]+/g, (part, quoted) =>
      quoted ? part : withIds(repairPlaces(part, vocabulary), vocabulary.names, '^|[ (]', String.raw`\.\p{L}`),
    ),
  );
}

function repairPlaces(text: string, vocabulary: Vocabulary): string {
  if (text.length > 2 * MAX_RULE_LENGTH) return text; // too long to become valid
  // After `on`, `to` and `from`, the grammar reads a role even if a process is shown by that name.
  const names = vocabulary.names.filter(([shown]) => !readRole(shown, rolesOf(vocabulary)));
  return withIds(text, names, String.raw`\b(?:on|to|from) (?:the |[^=<>]{1,99}, ?)?`, '(?! ?[=<>!])').replace(
    PLACE,
    (_, place: string, among: string) =>
      `${place.toLowerCase()} ${repairProcesses(among, { ...vocabulary, names: [] })}`,
  );
}

function rolesOf({ protocol }: Vocabulary): readonly string[] {
  return [...new Set([...(protocol?.roles ?? []).map(({ id }) => id), DOWN, IT, REST])];
}

/** Marks the masked texts that are to come back in single quotes. */
function inSingleQuotes(text: string): string {
  return text.replace(/(?<! ends=)"\d+"/g, "'$&'");
}
