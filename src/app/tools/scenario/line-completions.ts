/** What may stand at the caret in a fault or a request. */

import type { FaultKind, Scenario } from '../../../core/model/scenario.ts';
import { FAULT_SYNTAX, FILTERING, STROKE_FIELDS } from '../../../core/scenario/fault-syntax.ts';
import { FAULT_KINDS } from '../../../core/scenario/json/json-schema.ts';
import type { GoalNames } from '../../../core/sim/goal/names.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { ordinalIn } from '../../../core/sim/selection/selection.ts';
import { isAddress } from '../../../core/sim/staging/lines.ts';
import { IT, REST } from '../../../core/sim/staging/written.ts';
import { type Completion, type Completions, completionsAt, plain, roleWords } from '../goals/completions.ts';
import type { Samples } from '../goals/samples.ts';

export interface LineWords {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly names: GoalNames;
  readonly samples: Samples;
}

/** No valid line with a condition is so long. */
const MAX_LINE_LENGTH = 1_000;
/** What a goal offers, but a kind of message cannot have. */
const ONLY_IN_GOALS = /^(?:and|or|then|while)$|\.$/;

/** The text of each option replaces `from`…`to` as it is, with the blank that follows it. */
export function lineCompletions(text: string, caret: number, words: LineWords): Completions {
  const above = text.slice(0, caret);
  const line = above.slice(above.lastIndexOf('\n') + 1).trimStart();
  const isOther = !above.includes('\n') || /^---/m.test(above) || line.length > MAX_LINE_LENGTH || line.includes('#');
  if (isOther) return { from: caret, to: caret, options: [] };
  const [, condition] = /^when +"((?:[^"\\]|\\.)*)$/.exec(line) ?? [];
  const after = text.slice(caret);
  const { typed, options } =
    condition === undefined ? inLine(line, words) : inCondition(condition, /^.*"/.test(after), words);
  const tail = typed === '' ? 0 : after.search(/\W|$/);
  const isOpen = (word: string) =>
    /[.(/]$|\w=$| "$|->$/.test(word) || /^[ "]/.test(after.slice(tail)) || /\bpartition +\S*$/.test(line);
  return {
    from: caret - typed.length,
    to: caret + tail,
    options: options.map((one) => (isOpen(one.text) ? one : { ...one, text: `${one.text} ` })),
  };
}

interface Found {
  readonly typed: string;
  readonly options: readonly Completion[];
}

function inGoal(goal: string, { names, samples, protocol }: LineWords): Found {
  const { from, options } = completionsAt(goal, goal.length, names, samples, protocol);
  return { typed: goal.slice(from), options: options.map((one) => ({ ...one, text: one.text.replaceAll('"', "'") })) };
}

function inCondition(condition: string, isClosed: boolean, words: LineWords): Found {
  const { typed, options } = inGoal(condition, words);
  const has = (word: string) => options.some(({ text }) => text === word);
  const canEnd = !isClosed && typed === '' && has('and') && !has(')');
  return { typed, options: canEnd ? [{ text: '"' }, ...options] : options };
}

function inLine(line: string, words: LineWords): Found {
  const typed = /\w*$/.exec(line)?.[0] ?? '';
  const isSet = (word: string) => word.endsWith('=') && line.includes(` ${word}`);
  const offer = (all: readonly string[]) => ({
    typed,
    options: plain(all.filter((one) => one.toLowerCase().startsWith(typed.toLowerCase()) && !isSet(one))),
  });
  if (typed === line) return offer(['when "']);
  const [, start, action = ''] = /^(@\S+|when +"(?:[^"\\]|\\.)*") +(?:every=\S+ +)?(.*)$/.exec(line) ?? [];
  if (start === undefined) return offer([]);
  const [verb = '', ...rest] = action.slice(0, action.length - typed.length).split(/ +/);
  if (rest.length === 0) return offer(verb === '' ? [...FAULT_KINDS, ...words.names.clients] : []);
  const kind = FAULT_KINDS.find((one) => one === verb);
  if (kind === undefined) return offer(words.names.clients.includes(verb) ? inRequest(start, rest, words) : []);
  if (!FILTERING.includes(kind) || isAddress(rest[0] ?? '')) return offer(inFault(start, kind, rest, words));
  const settings = settingsOf(start, kind, true);
  if (rest.some((word) => settings.some((key) => word.startsWith(key)))) return offer(rest.at(-1) ? [] : settings);
  const selection = rest.slice(ordinalIn(rest[0] ?? '') ? 1 : 0).join(' ');
  const isWhole = inGoal(`send ${selection}`, words).options.some(({ text }) => text === 'and');
  const others = isWhole
    ? settings
    : rest.length === 1
      ? ['first']
      : /\b(?:from|to) $/.test(selection)
        ? itAfter(start)
        : [];
  const found = inGoal(`send ${selection}${typed}`, words);
  const options = found.options.filter(({ text }) => !ONLY_IN_GOALS.test(text));
  return { ...found, options: [...options, ...(found.typed === typed ? offer(others).options : [])] };
}

/** Here and below, the last of `rest` is the part of its word before what is being typed, such as `S1/`. */
function inFault(
  start: string,
  kind: FaultKind,
  rest: readonly string[],
  { scenario, names }: LineWords,
): readonly string[] {
  const { target, lasting } = FAULT_SYNTAX[kind];
  if (rest.length > 1 || target === 'nothing') return rest.at(-1) ? [] : settingsOf(start, kind, lasting);
  if (target === 'message') return [];
  const all = [
    ...itAfter(start),
    ...roleWords(names),
    ...scenario.processes,
    ...(kind === 'wipe' ? [] : names.clients),
  ];
  if (target === 'link' && rest[0] === '') return all.map((one) => `${one}->`);
  return target === 'groups' && rest[0] !== '' ? [REST, ...all] : all;
}

function inRequest(
  start: string,
  rest: readonly string[],
  { scenario, protocol, names }: LineWords,
): readonly string[] {
  const [op = ''] = rest;
  if (rest.length === 1) return op === '' ? (names.events.operation ?? []) : [];
  const servers = protocol.entryPoints?.(op, scenario) ?? [];
  const lacksKey = rest.length === 2 && protocol.operations.some((one) => one === op);
  if (lacksKey) return [];
  if (rest.at(-1) === 'via=' && servers.length > 0) return [...servers, ...roleWords(names), ...itAfter(start)];
  return rest.at(-1) ? [] : [...(servers.length > 0 ? ['via='] : []), ...(isCondition(start) ? ['after='] : [])];
}

function settingsOf(start: string, kind: FaultKind, isLasting: boolean): readonly string[] {
  return [
    ...Object.keys(FAULT_SYNTAX[kind].fields).filter((key) => !Object.hasOwn(STROKE_FIELDS, key)),
    ...(isCondition(start) ? ['after'] : []),
    ...(isLasting && !start.includes('..') ? ['for'] : []),
  ].map((key) => `${key}=`);
}

function itAfter(start: string): readonly string[] {
  return isCondition(start) ? [IT] : [];
}

function isCondition(start: string): boolean {
  return start.startsWith('when');
}
