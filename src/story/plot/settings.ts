/** The settings of a scenario that a plot can vary. Each edits the JSON form, so the parser checks every value. */

import * as strings from '#strings/plot.ts';
import * as settingTitles from '#strings/setting-titles.ts';
import { clamp } from '../../core/base/geometry.ts';
import { own } from '../../core/base/own.ts';
import type { Json } from '../../core/model/scenario.ts';
import { rulesOf } from '../../core/rules/listing.ts';
import { LOAD_DEFAULTS } from '../../core/scenario/defaults.ts';
import {
  FAULT_SYNTAX,
  MODEL_FIELDS,
  NETWORK_FIELDS,
  OPTION_FIELDS,
  STROKE_FIELDS,
} from '../../core/scenario/fault-syntax.ts';
import type { ScenarioJson } from '../../core/scenario/json/json-schema.ts';
import { isRecord } from '../../core/scenario/json/json-values.ts';
import { toJson } from '../../core/scenario/json/to-json.ts';
import { MAX_CLIENTS } from '../../core/scenario/limits.ts';
import { SYSTEM_CHOICES } from '../../core/scenario/repair/repair-line.ts';
import { matchName } from '../../core/scenario/repair/repair-value.ts';
import type { FieldKind } from '../../core/scenario/text/fields.ts';
import { numbered } from '../../core/scenario/validate/cast.ts';
import { usersOf } from '../../core/scenario/validate/option-fit.ts';
import { changesIn, linesWithRules, offeredTexts } from '../../core/sim/changes/rule-changes.ts';
import { lineKey } from '../../core/sim/changes/rule-lines.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { resolveOptions } from '../../core/sim/engine/resolve-options.ts';
import type { OptionDefinition } from '../../core/sim/protocol/options.ts';
import { without } from '../../core/sim/staging/lines.ts';
import { withNames } from '../names.ts';

export type Subject = Pick<Simulation, 'scenario' | 'protocol'>;

export interface Setting {
  /** As in a `vary` line. */
  readonly name: string;
  readonly title: string;
  readonly group: 'options' | 'system' | 'faults' | 'rules' | 'processes';
  readonly kind: FieldKind;
  /** Its value in the scenario, with times in ms. */
  readonly current?: Json | undefined;
  readonly option?: OptionDefinition;
  /** The values to offer, if they cannot be derived from `current`. */
  readonly choices?: readonly string[] | undefined;
  apply(json: ScenarioJson, value: Json): unknown;
}

export function settingsOf(run: Subject): readonly Setting[] {
  const json = toJson(run.scenario, run.protocol);
  return [...ofOptions(run), ...ofSystem(run), ...ofLoad(run, json), ...ofFaults(run, json), ...ofRules(run)];
}

/** A prefix such as `network.` may be left out, unless an option has the same name. */
export function settingNamed(settings: readonly Setting[], typed: string): Setting | undefined {
  const names = settings.map(({ name }) => name);
  return ['', 'network.', 'model.', 'rule.', 'run.']
    .map((prefix) => settings[names.indexOf(matchName(prefix + typed, names))])
    .find(Boolean);
}

function ofOptions({ scenario, protocol }: Subject): readonly Setting[] {
  return protocol.options.flatMap((option) =>
    [undefined, ...usersOf(option, scenario, protocol)].map((process): Setting => {
      const path = process === undefined ? [option.id] : [process, option.id];
      const kind = OPTION_FIELDS[option.kind];
      return {
        name: path.join('.'),
        title: process === undefined ? option.title : `${option.title} (${process})`,
        group: process === undefined ? 'options' : 'processes',
        kind,
        option,
        current: inJsonUnits(kind, resolveOptions(protocol, scenario, process)[option.id]),
        choices: option.kind === 'choice' ? option.choices : undefined,
        apply: setAt('options', ...path),
      };
    }),
  );
}

function ofSystem({ scenario }: Subject): readonly Setting[] {
  return (['network', 'model'] as const).flatMap((part) =>
    Object.entries(part === 'network' ? NETWORK_FIELDS : MODEL_FIELDS).map(([key, kind]) => ({
      name: `${part}.${key}`,
      title: own<string>(settingTitles.SYSTEM_TITLES, key) ?? key,
      group: 'system',
      kind,
      current: inJsonUnits(kind, own<Json>({ ...LOAD_DEFAULTS, ...scenario[part] }, key)),
      choices: own<readonly string[]>(SYSTEM_CHOICES, key),
      apply: setAt(part, key),
    })),
  );
}

function ofLoad({ scenario }: Subject, { workload = [] }: ScenarioJson): readonly Setting[] {
  const every = workload.find((request) => request.every !== undefined)?.every;
  const { length } = scenario.clients;
  const setting = (key: string, title: string, kind: FieldKind, current: Json, apply = setAt(key)): Setting => ({
    ...{ title, kind, current, apply },
    name: `run.${key}`,
    group: 'system',
  });
  return [
    setting('processes', settingTitles.processes, 'integer', scenario.processes.length),
    ...(length > 0 ? [setting('clients', settingTitles.clients, 'integer', length, withClients(length))] : []),
    ...(every === undefined ? [] : [setting('every', strings.every, 'duration', every, withInterval)]),
    setting('duration', strings.duration, 'duration', scenario.duration / 1000),
  ];
}

/** Added clients copy the recurring requests of the original `before` clients, in round-robin order. */
function withClients(before: number): Setting['apply'] {
  return ({ workload = [], ...json }, clients) => {
    const ids = numbered('C', clamp(Number(clients), 0, MAX_CLIENTS));
    const removed = numbered('C', before).slice(ids.length);
    const added = ids
      .slice(before)
      .flatMap((client, index) =>
        workload.filter((one) => one.every && one.client === ids[index % before]).map((one) => ({ ...one, client })),
      );
    return { ...json, clients, workload: [...workload.filter(({ client }) => !removed.includes(client)), ...added] };
  };
}

function withInterval({ workload = [], ...json }: ScenarioJson, every: Json): unknown {
  return { ...json, workload: workload.map((one) => (one.every === undefined ? one : { ...one, every })) };
}

type FaultJson = Readonly<Record<string, Json | undefined>>;

function ofFaults(run: Subject, { faults = [] }: ScenarioJson): readonly Setting[] {
  return faults.flatMap((typed, index) => {
    const fault: FaultJson = typed;
    const { fields, lasting } = FAULT_SYNTAX[typed.kind];
    const what = withNames(run, [typed.kind, fault.process].filter(Boolean).join(' '));
    const setting = (
      key: string,
      title: string,
      kind: FieldKind,
      current: Setting['current'],
      edit: (one: FaultJson, value: Json) => FaultJson,
    ): Setting => ({
      ...{ kind, current },
      name: `fault${index + 1}.${key}`,
      title: strings.partOfFault(title, index + 1, what),
      group: 'faults',
      apply: (json, value) => ({
        ...json,
        faults: json.faults?.map((one, place) => (place === index ? edit(one, value) : one)),
      }),
    });
    const others = Object.entries<FieldKind>({ ...('process' in fault && { process: 'word' }), ...fields });
    return [
      ...(lasting ? [setting('length', strings.faultLength, 'duration', lengthOf(fault), withLength)] : []),
      setting('at', strings.faultTime, 'duration', fault.at, withStart),
      ...(fault.when === undefined
        ? []
        : [setting('after', strings.faultDelay, 'duration', fault.after ?? 0, (one, after) => ({ ...one, after }))]),
      ...others
        .filter(
          ([key]) => (Object.hasOwn(fault, key) && !Object.hasOwn(STROKE_FIELDS, key)) || typed.kind === 'degrade',
        )
        .map(([key, kind]) =>
          setting(key, key === 'by' ? strings.faultAmount : key, kind, fault[key], (one, value) => ({
            ...one,
            [key]: value,
          })),
        ),
    ];
  });
}

function lengthOf({ at, until, for: length }: FaultJson): Json | undefined {
  return until === undefined ? length : addMs(until, -Number(at));
}

function withLength({ ends: _, ...fault }: FaultJson, length: Json): FaultJson {
  return fault.when === undefined ? { ...fault, until: addMs(fault.at, length) } : { ...fault, for: length };
}

/** Sets the fault's start time and keeps its length. The time replaces any condition. */
function withStart(fault: FaultJson, at: Json): FaultJson {
  const length = lengthOf(fault);
  const timed = ['when', 'after', 'for', 'afterEvent'].reduce(without, fault);
  return { ...timed, at, ...(length !== undefined && { until: addMs(at, length) }) };
}

/** Exact to the µs. */
function addMs(one: unknown, other: unknown): number {
  return Math.round((Number(one) + Number(other)) * 1000) / 1000;
}

function ofRules({ scenario, protocol }: Subject): readonly Setting[] {
  const flaw: Setting = {
    name: 'break',
    title: strings.flaw,
    group: 'rules',
    kind: 'word',
    choices: ['none', ...(scenario.flaws.length > 0 ? scenario.flaws : protocol.flaws.map(({ id }) => id))],
    apply: (json, id) => ({ ...json, flaws: id === 'none' ? [] : [id] }),
  };
  const own = linesWithRules(scenario, protocol).filter(({ process }) => process !== undefined);
  const rules = [...rulesOf(protocol).map((rule) => ({ rule, process: undefined })), ...own].map(
    ({ rule, process }): Setting => {
      const key = lineKey(rule.id, process);
      const otherwise = (process && changesIn(scenario, protocol)[rule.id]) ?? rule.is;
      return {
        name: `rule.${key}`,
        title: strings.rule(process === undefined ? rule.id : `${rule.id} (${process})`),
        group: 'rules',
        kind: 'word',
        choices: [otherwise, scenario.rules?.[key] ?? offeredTexts(rule, protocol)].flat(),
        apply: setAt('rules', key),
      };
    },
  );
  return protocol.flaws.length > 0 ? [flaw, ...rules] : rules;
}

function setAt(...path: readonly string[]): Setting['apply'] {
  const set = (tree: unknown, [key, ...rest]: readonly string[], value: Json): unknown => {
    const branch = isRecord(tree) ? tree : {};
    return key === undefined ? value : { ...branch, [key]: set(own(branch, key), rest, value) };
  };
  return (json, value) => set(json, path, value);
}

/** A scenario stores times and fractions in thousandths of the unit of its JSON form. */
export function inJsonUnits(kind: FieldKind, value: Json | undefined): Json | undefined {
  if (value === undefined || !/^(?:duration|number)/.test(kind)) return value;
  return Array.isArray(value) ? value.map((end) => end / 1000) : Number(value) / 1000;
}
