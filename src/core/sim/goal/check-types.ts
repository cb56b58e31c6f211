/** Checks the types and units of goals and queries. Fields declare no types, so each has that of its example values. */

import { closest, quote, unknownWord } from '../../base/sentences.ts';
import { type Expression, isComparison, type Operator, type Type, type Value } from '../../language/expression.ts';
import { operation, typeText } from '../../language/types.ts';
import { misunderstand, understood } from '../../language/words.ts';
import type { Json, ProcessId } from '../../model/scenario.ts';
import { printValue } from '../../rules/print-rule.ts';
import { amountText } from '../protocol/amount-text.ts';
import { eventText, type Selection } from '../selection/selection.ts';
import type { EventPattern, GoalExpression, GoalTerm, Ranges } from './goal.ts';
import type { GoalNames } from './names.ts';
import { follow, pathText, valueOfJson } from './values.ts';

/** A field of some processes, or of an event such as `step commit`. */
export interface FieldUse {
  readonly owners: readonly string[];
  readonly path: readonly string[];
}

/** A part of a goal with its type, and its text for messages. */
export interface Typed {
  readonly type: Type;
  readonly text: string;
  readonly field?: FieldUse;
  /** For a constant. */
  readonly value?: Json;
  /** A number that may stand for µs, since fields declare no units. */
  readonly mayBeTime?: boolean;
  readonly isShare?: boolean;
}

export interface Evidence {
  readonly names: GoalNames;
  /** Values of the field that the path begins with. Without any, its type is open. */
  examplesOf(field: FieldUse): readonly Json[];
  /** Called for each comparison whose types fit. It may call `misunderstand`. */
  onComparison?(by: Operator, left: Typed, right: Typed): void;
}

/** What is known without a run. A card's list may hold anything; the others hold numbers, as in rules. */
export function evidenceAtStart(names: GoalNames): Evidence {
  const examplesOf = ({ owners, path }: FieldUse) => {
    const values = owners.map((id) => follow(names.starts.get(id), path.slice(0, 1)) ?? null);
    if (values.includes(null)) return [];
    const isOfCard = owners.some((id) => names.cards.get(id)?.has(path[0] ?? ''));
    return isOfCard ? values : values.map((value) => (Array.isArray(value) ? [...value, 0] : value));
  };
  return { names, examplesOf };
}

/** The first place where the types do not fit, as a message. */
export function typeProblemOf(condition: GoalExpression, evidence: Evidence): string | undefined {
  const checked = understood(() => typed(condition, [], evidence));
  return checked.ok ? undefined : checked.error;
}

function typed(whole: GoalExpression, scope: Ranges, evidence: Evidence): Typed {
  return typedExpression(whole, (term) => typedTerm(term, scope, evidence), evidence);
}

/** This and the other exported checks call `misunderstand` where the types do not fit. */
export function typedExpression<Term>(
  part: Expression<Term>,
  ofTerm: (term: Term) => Typed,
  evidence: Evidence,
): Typed {
  if (part.kind === 'term') return ofTerm(part.term);
  if (part.kind === 'constant') return typedConstant(part.value, part.unit);
  return applied(
    part.kind,
    part.parts.map((one) => typedExpression(one, ofTerm, evidence)),
    evidence,
  );
}

export function typedConstant(value: Value, unit?: 'time' | 'share'): Typed {
  const text = unit ? amountText(Number(value), unit) : printValue(value);
  return {
    type: unit === 'time' ? unit : typeOfConstant(value),
    text,
    value,
    mayBeTime: value === 0,
    isShare: unit === 'share',
  };
}

function typedTerm(term: GoalTerm, scope: Ranges, evidence: Evidence): Typed {
  if ('body' in term) {
    typed(term.body, [...scope, ...term.variables], evidence);
    return { type: term.kind === 'count' ? 'number' : 'condition', text: `${term.kind}(…)` };
  }
  if (term.kind === 'latch') {
    if (term.latch.event !== undefined) checkEvent(term.latch.event, scope, evidence);
    return { ...typed(term.latch.condition, scope, evidence), type: 'condition' };
  }
  const { subject } = term;
  const { name = '', range = [] } =
    typeof subject === 'string' ? { name: subject, range: [subject] } : (scope[subject] ?? {});
  if (term.kind === 'process') return { type: 'text', text: name };
  return typedField(name, { owners: ownersOf(term.path[0] ?? '', range, evidence.names), path: term.path }, evidence);
}

function checkEvent(event: EventPattern, scope: Ranges, evidence: Evidence): void {
  checkPlaces(event);
  const owners = [eventText(event.kind, event.name)];
  for (const { path, by, value } of event.tests)
    applied(by, [typedField('', { owners, path }, evidence), typed(value, scope, evidence)], evidence);
}

export function checkPlaces({ kind, name, places }: Selection<unknown>): void {
  const end = places.find(({ place }) => place !== 'on');
  if (end && kind && kind !== 'send' && kind !== 'receive' && kind !== 'lost')
    misunderstand(
      `only a message has "${end.place}"; write "${eventText(kind, name)} on" for the process where it happens`,
    );
}

/** A field whose numbers all stay below this is not taken for a time in µs. */
const LEAST_TIME = 1000;

export function typedField(owner: string, field: FieldUse, evidence: Evidence, partOf = follow): Typed {
  const { path } = field;
  const textOf = (length: number) => pathText([owner, ...path.slice(0, length)].filter(Boolean));
  let values = evidence.examplesOf(field).filter((value) => value !== null);
  for (const [index, name] of path.slice(1).entries()) {
    const inner = values.map((value) => partOf(value, [name]));
    const [first] = values;
    if (first !== undefined && inner.every((value) => value === undefined))
      misunderstand(noSuchPart(name, textOf(index + 1), first));
    values = inner.filter((value) => value !== undefined && value !== null);
  }
  const [type = 'any', ...others] = new Set(values.map(typeOfExample));
  const isRole = path.join() === 'role' && evidence.names.roles !== undefined;
  const sizes = values.flat().map((value) => Math.abs(Number(value)));
  const mayBeTime = sizes.every((size) => size === 0) || sizes.some((size) => size >= LEAST_TIME);
  return { mayBeTime, type: isRole ? 'text' : others.length > 0 ? 'any' : type, text: textOf(path.length), field };
}

function noSuchPart(name: string, whole: string, example: Json): string {
  if (Array.isArray(example))
    return `${whole} is a list, which has no ${quote(name)}; write ${whole}[1] or length(${whole})`;
  if (typeof example === 'object') return unknownWord(name, `not a part of ${whole}`, Object.keys(example ?? {}));
  return `${whole} is ${typeText(typeOfExample(example))}, which has no ${quote(name)}; compare ${whole} itself`;
}

export function applied(kind: Operator, parts: readonly Typed[], evidence: Evidence): Typed {
  const hasTime = kind === '/' ? parts[1]?.type === 'time' : kind !== '*' && parts.some(({ type }) => type === 'time');
  const types = parts.map(({ type, mayBeTime }) => (hasTime && mayBeTime && type === 'number' ? 'time' : type));
  const type = resultOf(kind, types) ?? misunderstand(mismatch(kind, parts, evidence.names));
  if (isComparison(kind)) checkShares(parts);
  const [left, right] = parts;
  if (isComparison(kind) && left && right) evidence.onComparison?.(kind, left, right);
  const texts = parts.map(({ text }) => text);
  const mayBeTime = parts.some((part) => part.mayBeTime);
  const isShare = kind !== '*' && kind !== '+' && parts.some((part) => part.isShare);
  return {
    type,
    mayBeTime,
    isShare,
    text: /^\w/.test(kind) ? `${kind}(${texts.join(', ')})` : texts.join(` ${kind} `),
  };
}

function checkShares(sides: readonly Typed[]): void {
  const limit = sides.find(({ value }) => typeof value === 'number');
  const other = sides.find(({ value }) => value === undefined);
  if (limit === undefined || other === undefined) return;
  if (other.isShare && !limit.isShare && Number(limit.value) > 1)
    misunderstand(`${other.text} is a share from 0 to 1; for a percentage, write ${limit.text}%`);
  if (limit.isShare && !other.isShare && !/ [+/] /.test(other.text))
    misunderstand(`${other.text} is not a share, so ${limit.text} only means ${limit.value}`);
}

/** Beyond the rules' types, any field may be empty, and a ballot beside a number stands for its round. */
function resultOf(kind: Operator, types: readonly Type[]): Type | undefined {
  if (kind === '/' && types.every((type) => type === 'time')) return 'number';
  const isEquality = kind === '=' || kind === '!=';
  if (isEquality && (types.includes('none') || types.includes('any'))) return 'condition';
  if (!isEquality && types.includes('text')) return undefined;
  const byRound = types.includes('number') && (isComparison(kind) || kind === 'min' || kind === 'max');
  const part = (type: Type): Expression<never> => ({
    kind: 'constant',
    value: 1,
    type: byRound && type === 'ballot' ? 'number' : type,
  });
  const result = understood(() => operation(kind, types.map(part)));
  return result.ok ? result.value.type : undefined;
}

function mismatch(kind: Operator, parts: readonly Typed[], names: GoalNames): string {
  const word = parts.find(({ type, value }) => type === 'text' && value !== undefined)?.text ?? '';
  const described = ({ text, type }: Typed) =>
    `${text} (${type === 'condition' ? 'true or false' : type === 'text' ? 'a word' : typeText(type)})`;
  const textOf = (wanted: Type) => parts.find(({ type, field }) => type === wanted && field)?.text;
  const [time, number] = ['time', 'number'].map((wanted) => parts.find(({ type }) => type === wanted));
  if (time && number)
    return number.value === undefined
      ? `${time.text} is a time, and ${number.text} is a plain number`
      : `${time.text} is a time, so ${number.text} needs a unit: ms or s`;
  const list = textOf('list');
  const isOfEvent = parts.some(({ field }) => field && !names.fields.has(field.owners[0] ?? ''));
  const ballot = textOf('ballot');
  const advice = list
    ? `; write a list as [1,2], or use ${isOfEvent ? `${list}.length` : `${list}[1] or length(${list})`}`
    : ballot
      ? `; its number is ${ballot}.round`
      : '';
  return whoseField(word, names) ?? `"${kind}" does not work on ${parts.map(described).join(' and ')}${advice}`;
}

/** The message for a field that stands without its process; undefined if the word is not a field. */
export function whoseField(word: string, names: GoalNames): string | undefined {
  const field = closest(word, [...names.fields.values()].flat());
  return (
    field &&
    `whose ${field}? Write ${ownersOf(field, [...names.fields.keys()], names)[0]}.${field}, or some(${field} = …)`
  );
}

export function ownersOf(field: string, among: readonly ProcessId[], { fields }: GoalNames): readonly ProcessId[] {
  return among.filter((id) => fields.get(id)?.includes(field));
}

/** A text may hold a number, since clients write `1` as a text. */
function typeOfExample(json: Json): Type {
  if (typeof json === 'boolean') return 'condition';
  if (typeof json === 'number') return 'number';
  if (Array.isArray(json)) return 'list';
  return typeof valueOfJson(json) === 'object' ? 'ballot' : 'any';
}

/** `valueOfJson` has made texts of true, false and lists of words. */
function typeOfConstant(value: Json): Type {
  if (typeof value !== 'string') return value === null ? 'none' : typeOfExample(value);
  if (value === 'true' || value === 'false') return 'condition';
  return /^\[|^\d+,/.test(value) ? 'list' : 'text';
}
