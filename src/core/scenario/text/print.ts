/** Prints a scenario's canonical text: header, settings, requests, faults, then per-process settings. */

import { memoize } from '../../base/memoize.ts';
import type { Fault, FaultKind, Json, Scenario } from '../../model/scenario.ts';
import { ruleLines } from '../../sim/changes/rule-lines.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import {
  FAULT_SYNTAX,
  HEADER_FIELDS,
  MARK_FIELDS,
  MODEL_FIELDS,
  NETWORK_FIELDS,
  OPTION_FIELDS,
  PLOT_FIELDS,
  WHEN_FIELDS,
} from '../fault-syntax.ts';
import type { ScenarioJson } from '../json/json-schema.ts';
import { faultJson, toJson } from '../json/to-json.ts';
import { CODE_SEPARATOR } from './code.ts';
import { type FieldKind, printField } from './fields.ts';
import { printVariedValues } from './varied-values.ts';
import { printWord } from './words.ts';

/** An object in the output of `toJson`. */
type Form = Readonly<Record<string, Json>>;

/** Lines are separated by `\n`, with none at the end. */
export function printText(scenario: Scenario, protocol: ProtocolDefinition): string {
  const settings = printSettings(scenario, protocol);
  return scenario.code === undefined ? settings : `${settings}\n${CODE_SEPARATOR}\n${scenario.code.text}`;
}

/** The text without the code. After an edit, the editor, the URL and the database all ask for it. */
export const printSettings = memoize(settingsOf, (scenario, protocol) => [scenario, protocol]);

function settingsOf(scenario: Scenario, protocol: ProtocolDefinition): string {
  const json = toJson(scenario, protocol);
  return [
    [scenario.protocol, ...pairs(json, HEADER_FIELDS)].join(' '),
    ...(['title', 'notes', 'origin'] as const).flatMap((key) =>
      json[key] === undefined ? [] : [`${key} ${JSON.stringify(json[key])}`],
    ),
    ...Object.entries(json.names ?? {}).map(([process, name]) => `name ${process} ${JSON.stringify(name)}`),
    ...line('labels', json.labels ? [json.labels] : []),
    ...line('network', pairs(json.network, NETWORK_FIELDS)),
    ...line('model', pairs(json.model, MODEL_FIELDS)),
    ...line('set', optionPairs(json.options, protocol)),
    ...(json.workload ?? []).map(printRequest),
    ...(json.faults ?? []).map((fault) => printFault(fault.kind, form(fault))),
    ...scenario.processes.concat(scenario.clients).flatMap((process) => {
      return line(`set ${process}`, optionPairs(json.options?.[process], protocol));
    }),
    ...scenario.processes.flatMap((process) => line(`initial ${process}`, storedPairs(json.initial?.[process]))),
    ...line('break', json.flaws ?? []),
    ...ruleLines(scenario).map(
      ({ id, process, text }) => `rule ${process ? `${process} ` : ''}${id} ${JSON.stringify(text)}`,
    ),
    ...line('goal', json.goal === undefined ? [] : [JSON.stringify(json.goal)]),
    ...(json.marks ?? []).flatMap((mark) => line(`mark ${mark.kind}`, pairs(mark, MARK_FIELDS))),
    ...line('plot', pairs(json.plot, PLOT_FIELDS)),
    ...Object.entries(json.plot?.vary ?? {}).flatMap(([name, values]) =>
      line('vary', [printWord(name), ...printVariedValues(values)]),
    ),
  ].join('\n');
}

function line(start: string, words: readonly string[]): readonly string[] {
  return words.length === 0 ? [] : [`${start} ${words.join(' ')}`];
}

function form(value: unknown): Form {
  return (value ?? {}) as Form;
}

function pairs(value: unknown, fields: Readonly<Record<string, FieldKind>>): readonly string[] {
  const values = form(value);
  return Object.entries(fields).flatMap(([key, kind]) => {
    const item = values[key];
    return item === undefined ? [] : [`${key}=${printField(kind, item)}`];
  });
}

function optionPairs(value: unknown, protocol: ProtocolDefinition): readonly string[] {
  return pairs(value, Object.fromEntries(protocol.options.map(({ id, kind }) => [id, OPTION_FIELDS[kind]])));
}

function storedPairs(value: unknown): readonly string[] {
  return Object.entries(form(value)).map(([key, item]) => `${printWord(key)}=${printField('stored', item)}`);
}

/** A fault's or request's words, between those that say when it happens. */
function timedLine(entry: Form, words: readonly string[]): string {
  const { when, from, at = from ?? 0, until } = entry;
  const times = until === undefined ? [at] : [at, until];
  const start = when
    ? `when ${JSON.stringify(when)}`
    : `@${times.map((time) => printField('duration', time)).join('..')}`;
  return [start, ...words, ...pairs(entry, WHEN_FIELDS)].join(' ');
}

type RequestJson = NonNullable<ScenarioJson['workload']>[number];

function printRequest(request: RequestJson): string {
  const every = pairs(request, { every: 'duration' });
  return timedLine(form(request), [
    ...every,
    request.client,
    printOperation(request),
    ...pairs(request, { via: 'word' }),
  ]);
}

/** `write x=1`, `add element=milk`. */
export function printOperation(
  request: Pick<RequestJson, 'op' | 'key' | 'value' | 'expected'> & { args?: object },
): string {
  const { op, key = '', value, expected, args } = request;
  // The parser lets only JSON into arguments.
  const printArgument = ([name, item]: [string, unknown]) => `${name}=${printField('stored', item as Json)}`;
  if (args !== undefined) return [op, ...Object.entries(args).map(printArgument)].join(' ');
  const requestText = `${op} ${printWord(key)}`;
  if (op !== 'cas') return value === undefined ? requestText : `${requestText}=${printWord(value)}`;
  const words =
    expected === undefined || expected === null
      ? []
      : [`expected=${expected === 'null' ? '"null"' : printWord(expected)}`];
  return [requestText, ...words, `value=${printWord(value ?? '')}`].join(' ');
}

/** `@1s..3s crash S1` */
export function printFaultLine(fault: Fault): string {
  return printFault(fault.kind, form(faultJson(fault)));
}

function printFault(kind: FaultKind, fault: Form): string {
  const syntax = FAULT_SYNTAX[kind];
  const target = syntax.target === 'nothing' ? [] : [printTarget(fault)];
  return timedLine(fault, [kind, ...target, ...pairs(fault, syntax.fields)]);
}

function printTarget({ process, message, groups, from, to, bothWays }: Form): string {
  if (Array.isArray(groups)) return groups.map((group) => String(group)).join('/');
  return String(process ?? message ?? `${from}${bothWays === false ? '->' : '-'}${to}`);
}
