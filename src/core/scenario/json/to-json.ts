/**
 * Converts a scenario to its canonical JSON form: no defaults, a fixed key order, times in ms. All rounding happens
 * here: to µs, ppm, millionths and whole characters.
 */

import { clipped } from '../../base/utf8.ts';
import type { Fault, Micros, Options, OptionValue, Range, Request, Scenario, Written } from '../../model/scenario.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { endingOf, type Line, timesOf } from '../../sim/staging/lines.ts';
import { writtenOf } from '../../sim/staging/written.ts';
import { DEFAULTS, LOAD_DEFAULTS } from '../defaults.ts';
import { FAULT_SYNTAX, type FaultSyntax } from '../fault-syntax.ts';
import { MAX_NOTES_LENGTH, MAX_TITLE_LENGTH } from '../limits.ts';
import type { FieldKind } from '../text/fields.ts';
import { namesOf } from '../validate/cast.ts';
import { withoutDefaults } from '../validate/check-options.ts';
import { type ScenarioJson, VERSION } from './json-schema.ts';
import { withSortedKeys } from './json-values.ts';

type Plain = Readonly<Record<string, unknown>>;

export function toJson(scenario: Scenario, protocol: ProtocolDefinition): ScenarioJson {
  const full = {
    processes: castJson(scenario, protocol),
    clients: scenario.clients.length,
    seed: Math.round(scenario.seed),
    duration: toMs(scenario.duration),
    title: clipped(scenario.title, MAX_TITLE_LENGTH),
    notes: clipped(scenario.notes, MAX_NOTES_LENGTH),
    origin: scenario.title === '' ? undefined : scenario.origin,
    names: namesJson(scenario),
    labels: scenario.labels,
    network: differing(networkJson(scenario), networkJson(DEFAULTS)),
    model: differing(modelJson(scenario), modelJson(DEFAULTS)),
    options: optionsJson(scenario, protocol),
    initial: initialJson(scenario),
    workload: scenario.workload.map(requestJson),
    faults: scenario.faults.map(faultJson),
    flaws: protocol.flaws.map(({ id }) => id).filter((id) => scenario.flaws.includes(id)),
    rules: scenario.rules,
    goal: scenario.goal,
    marks: scenario.marks,
    plot: scenario.plot,
    code: scenario.code?.text,
  };
  const defaults = {
    ...protocol.defaults,
    ...{ seed: DEFAULTS.seed, duration: toMs(DEFAULTS.duration), title: '', notes: '' },
    ...{ names: {}, network: {}, model: {}, options: {}, initial: {}, workload: [], faults: [], flaws: [] },
  };
  // Every key but these two is optional, so omitting keys keeps the type valid.
  return { version: VERSION, protocol: scenario.protocol, ...differing(full, defaults) } as ScenarioJson;
}

/** The entries of `value` that differ from `defaults`. */
function differing(value: Plain, defaults: Plain): Plain {
  const entries = Object.entries(value);
  return Object.fromEntries(entries.filter(([key, item]) => JSON.stringify(item) !== JSON.stringify(defaults[key])));
}

function castJson({ processes }: Scenario, protocol: ProtocolDefinition): number | readonly string[] {
  const defaults = namesOf(processes.length, protocol);
  return processes.every((process, index) => process === defaults[index]) ? processes.length : processes;
}

/** The name of a process that an edit has removed goes with it. */
function namesJson({ names = {}, processes, clients }: Scenario): Plain {
  return Object.fromEntries(
    [...processes, ...clients].flatMap((id) => (Object.hasOwn(names, id) ? [[id, names[id]]] : [])),
  );
}

function networkJson({ network }: Pick<Scenario, 'network'>): Plain {
  const { delay, loss, duplicate, fifo, transport, tail = 0 } = network;
  return {
    delay: rangeToMs(delay),
    loss: toMillionths(loss),
    duplicate: toMillionths(duplicate),
    fifo,
    transport,
    tail: toMs(tail),
  };
}

function modelJson({ model }: Pick<Scenario, 'model'>): Plain {
  const { timing, process, gst, service, serviceTimes, queue, arrivals } = { ...LOAD_DEFAULTS, ...model };
  return {
    timing,
    process,
    ...(gst === undefined ? {} : { gst: toMs(gst) }),
    service: toMs(service),
    serviceTimes,
    queue,
    arrivals,
  };
}

function optionsJson(scenario: Scenario, protocol: ProtocolDefinition): Plain {
  const { options, processOptions } = withoutDefaults(scenario, protocol, [...scenario.processes, ...scenario.clients]);
  const own = Object.entries(processOptions).map(
    ([process, values]) => [process, valuesJson(values, protocol)] as const,
  );
  return { ...valuesJson(options, protocol), ...Object.fromEntries(own) };
}

function valuesJson(values: Options, protocol: ProtocolDefinition): Plain {
  // Both kinds are stored in thousandths.
  const durations = new Set(
    protocol.options.filter(({ kind }) => kind === 'duration' || kind === 'number').map(({ id }) => id),
  );
  return Object.fromEntries(
    Object.entries(values).map(([id, value]) => [id, durations.has(id) ? toMs(Number(value)) : optionJson(value)]),
  );
}

function optionJson(value: OptionValue): unknown {
  if (typeof value === 'number') return Math.round(value);
  return typeof value === 'object' ? rangeToMs(value) : value;
}

function initialJson({ initial, processes }: Scenario): Plain {
  const stored = processes.flatMap((process) => {
    const values = initial[process];
    return values === undefined || Object.keys(values).length === 0 ? [] : [[process, withSortedKeys(values)] as const];
  });
  return Object.fromEntries(stored);
}

function requestJson(request: Request): Plain {
  const written = writtenOf(request);
  const { client, op, key, value, expected, args, via, when } = written.line;
  const time = 'at' in when ? timesJson(written) : { ...timesJson(written, 'from'), every: toMs(when.every) };
  if (args !== undefined) return { ...time, client, op, args, ...(via && { via }) };
  const values = {
    ...(expected === undefined || expected === null ? {} : { expected }),
    ...(value === undefined ? {} : { value }),
  };
  return { ...time, client, op, key, ...values, ...(via && { via }) };
}

const TARGET_KEYS: Readonly<Record<FaultSyntax['target'], readonly string[]>> = {
  link: ['from', 'to', 'bothWays'],
  groups: ['groups'],
  process: ['process'],
  message: ['message'],
  nothing: [],
};

function timesJson({ line, condition }: Written<Line>, start = 'at'): Plain {
  const [at, until] = timesOf(line);
  if (condition === undefined) return { [start]: toMs(at), ...(until !== undefined && { until: toMs(until) }) };
  return { when: condition, ...(at > 0 && { after: toMs(at) }), ...(until !== undefined && { for: toMs(until - at) }) };
}

export function faultJson(resolved: Fault): Plain {
  const written = writtenOf(resolved);
  const fault = written.line;
  const shape = FAULT_SYNTAX[fault.kind];
  const values: Plain = { ...fault };
  const target = TARGET_KEYS[shape.target].map((key) => [key, values[key]] as const);
  const fields = Object.entries(shape.fields).map(([key, kind]) => [key, fieldJson(kind, values[key])] as const);
  const entries = [...target, ...fields, ['ends', endingOf(fault)], ['afterEvent', fault.afterEvent]].filter(
    ([key, value]) => value !== undefined && !(key === 'bothWays' && value === true),
  );
  return { kind: fault.kind, ...timesJson(written), ...Object.fromEntries(entries) };
}

function fieldJson(kind: FieldKind, value: unknown): unknown {
  if (kind === 'durations') return value === undefined ? undefined : rangeToMs(value as Range); // only `delay` has this kind
  if (typeof value !== 'number') return value;
  if (kind === 'duration') return toMs(value);
  return kind === 'probability' ? toMillionths(value) : Math.round(value);
}

function rangeToMs([low, high]: Range): readonly [number, number] {
  return [toMs(low), toMs(high)];
}

function toMs(micros: Micros): number {
  return Math.round(micros) / 1_000;
}

function toMillionths(probability: number): number {
  return Math.round(probability * 1e6) / 1e6;
}
