/** Validates option names, types and bounds, and drops values that equal the default. */

import * as v from 'valibot';
import { quote, unknownWord } from '../../base/sentences.ts';
import type { Options, OptionValue, ProcessId } from '../../model/scenario.ts';
import { inheritedValue } from '../../sim/engine/resolve-options.ts';
import type { OptionDefinition } from '../../sim/protocol/options.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { issueMessage } from '../json/issues.ts';
import { integer, isRecord, milliseconds, millisecondsRange, text } from '../json/json-values.ts';
import { MAX_VALUE_LENGTH } from '../limits.ts';
import { currentName } from '../old-names.ts';
import type { ProblemList } from '../problems.ts';
import type { Cast } from './cast.ts';
import { optionWarnings } from './option-fit.ts';

interface ReadOptions {
  readonly options: Options;
  readonly processOptions: Readonly<Record<ProcessId, Options>>;
}

export function readOptions(
  json: Readonly<Record<string, unknown>>,
  protocol: ProtocolDefinition,
  cast: Cast,
  problems: ProblemList,
): ReadOptions {
  const everyone = [...cast.processes, ...cast.clients];
  const shared = Object.entries(json).filter(([key]) => !everyone.includes(key));
  const values = readValues(shared, 'options', protocol, cast, problems);
  const own = everyone.flatMap((process) => {
    if (!Object.hasOwn(json, process)) return [];
    const value = json[process];
    const path = `options.${process}`;
    if (isRecord(value))
      return [[process, readValues(Object.entries(value), path, protocol, undefined, problems)] as const];
    problems.add(path, `is no object of options for ${process} alone`);
    return [];
  });
  const written = { options: values, processOptions: Object.fromEntries(own) };
  if (problems.warn !== undefined)
    for (const warning of optionWarnings({ ...cast, ...written }, protocol)) problems.warn(warning);
  return withoutDefaults(written, protocol, everyone);
}

/** Removes options that have no effect, and sorts the rest in the protocol's order. */
export function withoutDefaults(
  { options, processOptions }: ReadOptions,
  protocol: Pick<ProtocolDefinition, 'options'>,
  everyone: readonly ProcessId[],
): ReadOptions {
  const shared = pick(options, protocol, ({ fallback }) => fallback);
  const own = everyone.flatMap((process) => {
    const overrides = processOptions[process];
    if (overrides === undefined) return [];
    const changed = pick(overrides, protocol, (option) =>
      inheritedValue(option, protocol, { options, processOptions }, process),
    );
    return Object.keys(changed).length === 0 ? [] : [[process, changed] as const];
  });
  return { options: shared, processOptions: Object.fromEntries(own) };
}

function pick(
  values: Options,
  protocol: Pick<ProtocolDefinition, 'options'>,
  defaultOf: (definition: OptionDefinition) => OptionValue,
): Options {
  const entries = protocol.options.flatMap((definition) => {
    const value = values[definition.id];
    return value === undefined || sameValue(value, defaultOf(definition)) ? [] : [[definition.id, value] as const];
  });
  return Object.fromEntries(entries);
}

function sameValue(a: OptionValue, b: OptionValue): boolean {
  return typeof a === 'object' && typeof b === 'object' ? a[0] === b[0] && a[1] === b[1] : a === b;
}

/** Finds an option by its current or former name. */
export function optionNamed(protocol: ProtocolDefinition, name: string): OptionDefinition | undefined {
  const current = currentName(protocol.id, 'option', name);
  return protocol.options.find(({ id }) => id === current);
}

/** `cast` is given for run-wide options, where an unknown key may be a mistyped process. */
function readValues(
  entries: readonly (readonly [string, unknown])[],
  path: string,
  protocol: ProtocolDefinition,
  cast: Cast | undefined,
  problems: ProblemList,
): Options {
  const values: Record<string, OptionValue> = {};
  for (const [key, value] of entries) {
    const optionPath = `${path}.${key}`;
    const definition = optionNamed(protocol, key);
    if (definition === undefined) {
      problems.add(optionPath, unknownOptionMessage(key, value, protocol, cast));
    } else if (cast === undefined && !definition.perProcess) {
      problems.add(optionPath, `${quote(key)} holds for the whole run, not for one process`);
    } else {
      // JSON may write a choice such as `1` or `false` without quotes.
      const isUnquoted =
        definition.kind === 'choice' &&
        ['number', 'boolean'].includes(typeof value) &&
        definition.choices.includes(String(value));
      const parsed = v.safeParse(schemaOf(definition), isUnquoted ? String(value) : value, { message: issueMessage });
      if (parsed.success) values[definition.id] = parsed.output;
      else problems.add(optionPath, parsed.issues[0].message);
      if (parsed.success && definition.kind === 'text' && cast !== undefined) {
        const content = definition.parse?.(String(parsed.output), cast.processes);
        if (content?.ok === false) problems.add(optionPath, content.error);
      }
    }
  }
  return values;
}

function unknownOptionMessage(
  key: string,
  value: unknown,
  protocol: ProtocolDefinition,
  cast: Cast | undefined,
): string {
  if (cast !== undefined && isRecord(value)) return unknownWord(key, 'no process of this run', cast.processes);
  const known = protocol.options.filter(({ perProcess }) => cast !== undefined || perProcess).map(({ id }) => id);
  return unknownWord(key, `no option of ${protocol.id}`, known);
}

function schemaOf(definition: OptionDefinition): v.GenericSchema<unknown, OptionValue> {
  switch (definition.kind) {
    case 'duration':
    case 'number':
      return milliseconds(definition.min, definition.max);
    case 'durations':
    case 'numbers':
      return millisecondsRange(definition.min, definition.max);
    case 'integer':
      return integer(definition.min, definition.max);
    case 'boolean':
      return v.boolean();
    case 'text':
      return text(0, MAX_VALUE_LENGTH);
    case 'choice':
      return v.picklist(definition.choices, ({ input }) =>
        unknownWord(input, 'none of the choices', definition.choices),
      );
  }
}
