import { listed, quote, unknownWord } from '../../base/sentences.ts';
import { isBallot } from '../../language/compile.ts';
import type { Operator } from '../../language/expression.ts';
import { misunderstand } from '../../language/words.ts';
import type { Json } from '../../model/scenario.ts';
import { type Evidence, type FieldUse, type Typed, whoseField } from '../../sim/goal/check-types.ts';
import { DOWN } from '../../sim/goal/goal.ts';
import { spelled } from '../../sim/goal/known-words.ts';
import type { GoalNames } from '../../sim/goal/names.ts';
import { valueOfJson } from '../../sim/goal/values.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { isNoneWord } from '../text/words.ts';
import { fieldsIn, MAX_VALUES, type RunSample, valuesIn, wordsOf } from './field-samples.ts';

export interface Context {
  readonly names: GoalNames;
  readonly protocol: ProtocolDefinition;
  readonly samples: readonly RunSample[];
}

export interface ValueCheck {
  readonly warning: string | undefined;
  /** The samples have a value for each field. */
  readonly isAllSeen: boolean;
}

export function checkBySamples(problemBy: (evidence: Evidence) => string | undefined, context: Context): ValueCheck {
  let isAllSeen = true;
  const warning = problemBy({
    names: context.names,
    examplesOf(field) {
      isAllSeen &&= valuesOf(field, context).some((value) => value !== null);
      return examplesOf(field, context);
    },
    onComparison(by, left, right) {
      const doubt = aboutComparison(by, left, right, context) ?? aboutComparison(by, right, left, context);
      if (doubt !== undefined) misunderstand(doubt);
    },
  });
  return { warning, isAllSeen };
}

function examplesOf(field: FieldUse, context: Context): readonly Json[] {
  const [name = ''] = field.path;
  const [owner = ''] = field.owners;
  const seen = context.samples.flatMap((sample) => fieldsIn(sample, field.owners));
  const known = [...new Set(seen.flatMap((fields) => [...fields.keys()]))];
  if (!context.names.fields.has(owner) && seen.length > 0 && !known.includes(name))
    misunderstand(
      unknownWord(name, `not a known field of "${owner}"`, known) +
        (name === 'time' && known.includes('at') ? '; its time is "at"' : ''),
    );
  return valuesOf({ ...field, path: [name] }, context);
}

function valuesOf(field: FieldUse, context: Context): readonly Json[] {
  return context.samples.flatMap((sample) => valuesIn(sample, withPeers(field, context)));
}

/** A field takes the same values in every process that has it. */
function withPeers(field: FieldUse, { names }: Context): FieldUse {
  return field.owners.some((id) => names.fields.has(id)) ? { ...field, owners: [...names.fields.keys()] } : field;
}

function aboutComparison(by: Operator, one: Typed, other: Typed, context: Context): string | undefined {
  const { names, protocol } = context;
  const { field, text, type } = one;
  const { value } = other;
  if (field === undefined) return undefined;
  const isOrder = by !== '=' && by !== '!=';
  const values = valuesOf(field, context);
  if (isOrder && type === 'list' && !protocol.logicalClock && field.path.at(-1) !== 'vector')
    return `lists are compared entry by entry, like vector clocks; for the longer one, use length(${text})`;
  if (isOrder && holdsOnlyWords(values)) return `${text} holds words, which have no order; compare it with = or !=`;
  if (other.field && holdsOnlyWords(values) && other.type !== 'any' && other.type !== 'text')
    return `${text} holds words, and ${other.text} does not`;
  if (value === undefined) return undefined;
  if (value === null) return aboutNone(one, values, names);
  if (isBallot(value) && !names.words.processes.includes(value.process))
    return unknownWord(value.process, 'not a process of this run', names.words.processes);
  if (type === 'ballot' && typeof value === 'number' && !Number.isInteger(value))
    return `${value} is a decimal number; a ballot names its process, as in 2.P1`;
  if (type === 'text') return aboutRole(String(value), field.owners, context);
  return type === 'any' && !isOrder ? aboutWord(other, { ...one, field }, values, context) : undefined;
}

function holdsOnlyWords(values: readonly Json[]): boolean {
  const given = values.filter((value) => value !== null);
  return (
    given.length > 0 && given.every((value) => typeof valueOfJson(value) === 'string' && typeof value === 'string')
  );
}

function aboutNone({ text, type, field }: Typed, values: readonly Json[], { starts }: GoalNames): string | undefined {
  if (values.includes('none')) return `none means that ${text} is empty; for the word, write 'none' in quotes`;
  const isAlwaysSet =
    type === 'list' || type === 'condition' || (field?.path.length === 1 && starts.has(field.owners[0] ?? ''));
  if (!isAlwaysSet || type === 'any' || values.includes(null)) return undefined;
  return `${text} is never none${type === 'list' ? '; an empty list is []' : type === 'condition' ? ', but true or false' : ''}`;
}

export function aboutRole(role: string, owners: readonly string[], { names, protocol }: Context): string | undefined {
  const isState = owners.some((id) => names.fields.has(id));
  if (role === DOWN) return isState ? undefined : 'a crash is not a step; write "crash on" and the process';
  const roles = [...new Set(owners.flatMap((id) => (isState && protocol.rolesOf?.(id)) || (names.roles ?? [])))];
  return roles.includes(role) ? undefined : unknownWord(role, `not a role of ${owners.join(', ')}`, roles);
}

function aboutWord(
  word: Typed,
  { text, field }: Typed & { readonly field: FieldUse },
  values: readonly Json[],
  context: Context,
): string | undefined {
  const { names, samples } = context;
  const given = values.filter((value) => value !== null);
  const [owner = ''] = field.owners;
  const isState = names.fields.has(owner);
  if (isState && word.type === 'text' && context.protocol.cardOf?.(owner).makesWords) return undefined;
  if (!isState && values.length > 0 && given.length === 0) {
    const others = samples.flatMap((sample) => fieldsIn(sample, field.owners).flatMap((fields) => [...fields.keys()]));
    return `${text} of "${owner}" seems to be always none; it has other fields${listed([...new Set(others)].filter((one) => one !== text))}`;
  }
  const [record] = given;
  if (
    given.length > 0 &&
    given.every((value) => typeof value === 'object' && !Array.isArray(value) && !isBallot(value))
  )
    return `${text} has parts${listed(Object.keys(record ?? {}))}; name one after a dot`;
  const holdsTexts = given.length > 0 && given.every((value) => typeof value === 'string');
  if (word.type === 'number' ? !holdsOnlyWords(values) : word.type !== 'text' && !holdsTexts) return undefined;
  const known = given.length > 0 ? wordsOf(withPeers(field, context), samples) : Object.values(names.words).flat();
  if (known.includes(String(word.value)) || (!isState && values.length === 0)) return undefined;
  if (given.length > 0 && known.length >= MAX_VALUES) return undefined;
  const isField = spelled(word.text, [...names.fields.values()].flat()) !== undefined;
  const message = unknownWord(word.text, `not a known value of ${text}`, [
    ...known,
    ...(values.includes(null) ? ['none'] : []),
  ]);
  if (word.text === '' || isNoneWord(word.text))
    return `${quote(word.text)} in quotes is a word; an empty field is none, without quotes`;
  return isField ? `${message}. If you mean the field: ${whoseField(word.text, names)}` : message;
}
