/** Validates a module's default export: every key is known and every value has the right type. */
import type { Problem } from '../../core/base/result.ts';
import { listed, quote, unknownWord } from '../../core/base/sentences.ts';
import type { Json, OptionValue } from '../../core/model/scenario.ts';
import { OPERATIONS } from '../../core/scenario/json/json-schema.ts';
import type { KindReport, Member, Members, ModuleReport } from '../shared/calls.ts';
import { readBudget, type TaskBudget } from './read-budget.ts';
import { readVerify, type TaskVerify } from './read-verify.ts';

export const KEYS = [
  ...(['state', 'durable', 'start', 'on', 'timers', 'always', 'atEnd', 'sometimes'] as const),
  ...(['consistency', 'options', 'flaws', 'task', 'kinds', 'kindOf', 'operations', 'scene'] as const),
] as const;
const KIND_KEYS = ['state', 'durable', 'start', 'on', 'timers'];
/** The keys of a module that accompanies a built-in protocol. */
const CLAIM_KEYS: readonly string[] = ['always', 'atEnd', 'sometimes', 'task'];
export const CONSISTENCIES = ['linearizable', 'sequential', 'eventual', 'none'] as const;
const MAY = ['code', 'faults', 'options', 'seed', 'workload'] as const;
const TASK_FAULTS = ['crash', 'partition'] as const;
/** These names appear in `set` and `trigger` lines. They have no dot, which is a separator in XState's event types. */
const NAME = /^[A-Za-z][A-Za-z0-9_-]{0,63}$/;
const MAX_SEEDS = 10_000;

export interface Task {
  readonly text: string;
  readonly may: readonly (typeof MAY)[number][];
  readonly runs?: { readonly seeds: number; readonly faults: readonly (typeof TASK_FAULTS)[number][] };
  readonly verify?: TaskVerify;
  /** The task is to break this claim by hand, or else to reach the scenario's goal, within the budget. */
  readonly puzzle?: TaskBudget & { readonly breaks?: string };
}

/** What a process runs. */
export interface Kind {
  /** Empty in a module without kinds. */
  readonly name: string;
  readonly fields: readonly string[];
  readonly listFields: readonly string[];
  readonly durable: readonly string[];
  readonly startLine: number;
  readonly on: readonly Member[];
  readonly timers: readonly Member[];
}

/** A valid module. */
export interface CodeModule {
  /** At least one. Each includes what the module says for all processes. */
  readonly kinds: readonly [Kind, ...Kind[]];
  readonly numberField: string | null;
  /** The names in `on` and in `timers`, of all kinds. */
  readonly types: readonly string[];
  readonly timers: readonly string[];
  /** What clients may ask beside read, write, cas and append. */
  readonly ownOperations: readonly string[];
  /** 0 without a scene. */
  readonly sceneLine: number;
  readonly always: readonly Member[];
  readonly atEnd: readonly Member[];
  readonly sometimes: readonly Member[];
  readonly consistency: (typeof CONSISTENCIES)[number];
  readonly options: Readonly<Record<string, OptionValue>>;
  readonly flaws: Readonly<Record<string, string>>;
  readonly task: Task | undefined;
}

const NO_KIND: Kind = { name: '', fields: [], listFields: [], durable: [], startLine: 0, on: [], timers: [] };

/** Stands in for a module that has problems. */
export const EMPTY_MODULE: CodeModule = {
  kinds: [NO_KIND],
  ...{ numberField: null, types: [], timers: [], ownOperations: [], sceneLine: 0 },
  ...{ always: [], atEnd: [], sometimes: [], consistency: 'none', options: {}, flaws: {}, task: undefined },
};

type AddProblem = (key: string, message: string, line?: number) => void;

/** `lineOf` gives the line of a key of the module. `claimsOnly`: the module accompanies a built-in protocol. */
export function validateModule(
  report: ModuleReport,
  lineOf: (key: string) => number,
  claimsOnly: boolean,
): { readonly module: CodeModule; readonly problems: readonly Problem[] } {
  const problems: Problem[] = [];
  const addProblem: AddProblem = (key, message, line = 0) =>
    problems.push({
      path: 'code',
      line: line > 0 ? line : lineOf(key.replace(/\..*/, '')),
      message: `${key}: ${message}`,
    });
  const known: readonly string[] = claimsOnly ? CLAIM_KEYS : KEYS;
  for (const key of report.keys)
    if (!known.includes(key))
      addProblem(
        key,
        unknownWord(
          key,
          claimsOnly ? 'nothing that code beside a protocol of the lab brings' : 'no key of a module',
          known,
        ),
      );
  const kinds = readKinds(report, addProblem);
  const namesIn = (key: 'on' | 'timers') => [...new Set(kinds.flatMap((kind) => kind[key].map(({ name }) => name)))];
  const ownOperations = readOperations(report.operations, namesIn('on'), addProblem);
  if (report.scene !== null && report.scene.type !== 'function') addProblem('scene', 'a function of nodes and run');
  const module: CodeModule = {
    kinds,
    numberField: report.numberField,
    types: namesIn('on'),
    timers: namesIn('timers'),
    ownOperations,
    sceneLine: report.scene === null ? 0 : report.scene.line || lineOf('scene'),
    always: readMembers('always', report.always, false, addProblem),
    atEnd: readMembers('atEnd', report.atEnd, false, addProblem),
    sometimes: readMembers('sometimes', report.sometimes, false, addProblem),
    // Operations of the module's own may change what a read sees, so by default no model is checked beside them.
    consistency:
      readConsistency(report.consistency, addProblem) ?? (ownOperations.length > 0 ? 'none' : 'linearizable'),
    options: readOptions(report.options, addProblem),
    flaws: readFlaws(report.flaws, addProblem),
    task: readTask(report.task, addProblem),
  };
  const claims = [...module.always, ...module.atEnd, ...module.sometimes].map(({ name }) => name);
  const duplicate = claims.find((name, index) => claims.indexOf(name) < index);
  if (duplicate !== undefined) addProblem('always', `two claims say ${quote(duplicate)}`);
  return { module, problems };
}

function readKinds(report: ModuleReport, addProblem: AddProblem): CodeModule['kinds'] {
  const shared = readKind('', report, NO_KIND, addProblem);
  if (report.kinds === null) addProblem('kinds', `an object with one object for each kind${listed(KIND_KEYS)}`);
  const [first, ...others] = (report.kinds ?? []).map(([name, own]) => {
    const addOwn: AddProblem = (key, message, line) => addProblem(`kinds.${name}.${key}`, message, line);
    if (!NAME.test(name)) addProblem('kinds', notAName(name));
    for (const key of own.keys)
      if (!KIND_KEYS.includes(key)) addOwn(key, unknownWord(key, 'no key of a kind', KIND_KEYS));
    return readKind(name, own, shared, addOwn);
  });
  if (first !== undefined && report.kindOf?.type !== 'function')
    addProblem(report.kindOf ? 'kindOf' : 'kinds', 'kindOf(id) must give the kind of each process');
  if (report.kinds?.length === 0 && report.kindOf !== null) addProblem('kindOf', 'the module has no kinds');
  return first === undefined ? [shared] : [first, ...others];
}

/** A kind's own handlers come first, since they replace shared ones of the same name. */
function readKind(name: string, report: KindReport, shared: Kind, addProblem: AddProblem): Kind {
  if (report.keys.includes('state') && !report.isStateObject)
    addProblem('state', 'an object with the fields of a process');
  if (report.start !== null && report.start.type !== 'function') addProblem('start', 'a function of state and node');
  const fields = [...new Set([...shared.fields, ...report.fields])];
  return {
    name,
    fields,
    listFields: [...shared.listFields.filter((field) => !report.fields.includes(field)), ...report.listFields],
    startLine: report.start?.line ?? shared.startLine,
    durable: [...shared.durable, ...readDurable(report.durable, fields, addProblem)],
    on: [...readMembers('on', report.on, true, addProblem), ...shared.on],
    timers: [...readMembers('timers', report.timers, true, addProblem), ...shared.timers],
  };
}

function readOperations(value: Json, types: readonly string[], addProblem: AddProblem): readonly string[] {
  if (value === null) return [];
  if (!isStringList(value)) {
    addProblem('operations', 'a list of names, such as ["add", "remove"]');
    return [];
  }
  for (const name of value)
    if (!types.includes(name)) addProblem('operations', unknownWord(name, 'no handler in on', types));
  return [...new Set(value)].filter((name) => !OPERATIONS.some((op) => op === name));
}

function notAName(name: string): string {
  return `${quote(name)} is no name: a letter, then letters, digits, _ and -`;
}

function readMembers(
  key: string,
  members: Members,
  needsIdentifiers: boolean,
  addProblem: AddProblem,
): readonly Member[] {
  if (typeof members === 'string') {
    addProblem(key, `an object of functions, not ${members}`);
    return [];
  }
  for (const { name, type, line } of members) {
    if (type !== 'function') addProblem(key, `${quote(name)} is no function`);
    else if (needsIdentifiers && !NAME.test(name)) addProblem(key, notAName(name), line);
    else if (name === '' || name.length > 200) addProblem(key, 'a claim is a sentence of at most 200 characters', line);
  }
  return members;
}

function readDurable(durable: Json, fields: readonly string[], addProblem: AddProblem): readonly string[] {
  if (durable === null) return [];
  if (!isStringList(durable)) {
    addProblem('durable', 'a list of fields of state');
    return [];
  }
  for (const field of durable)
    if (!fields.includes(field)) addProblem('durable', unknownWord(field, 'no field of state', fields));
  return durable;
}

function readConsistency(value: Json, addProblem: AddProblem): CodeModule['consistency'] | undefined {
  const known = CONSISTENCIES.find((one) => one === value);
  if (value !== null && known === undefined)
    addProblem('consistency', unknownWord(value, 'nothing that clients can be promised', CONSISTENCIES));
  return known;
}

function readOptions(value: Json, addProblem: AddProblem): CodeModule['options'] {
  const entries = Object.entries(recordOf(value, 'options', addProblem)).flatMap(([id, fallback]) => {
    const isRange =
      Array.isArray(fallback) &&
      fallback.length === 2 &&
      fallback.every((one) => typeof one === 'number') &&
      Number(fallback[0]) <= Number(fallback[1]);
    const isValid = isRange || ['number', 'boolean', 'string'].includes(typeof fallback);
    if (!NAME.test(id) || id in Object.prototype) addProblem('options', `${quote(id)} cannot be the name of an option`);
    else if (!isValid) addProblem('options', `${quote(id)} is a number, a range [from, to], true or false, or a text`);
    else return [[id, fallback as OptionValue] as const];
    return [];
  });
  return Object.fromEntries(entries);
}

function readFlaws(value: Json, addProblem: AddProblem): CodeModule['flaws'] {
  const entries = Object.entries(recordOf(value, 'flaws', addProblem)).flatMap(([id, rule]) => {
    if (NAME.test(id) && !(id in Object.prototype) && typeof rule === 'string' && rule !== '')
      return [[id, rule] as const];
    addProblem('flaws', `${quote(id)} is a name, and its rule a sentence`);
    return [];
  });
  return Object.fromEntries(entries);
}

function readTask(value: Json, addProblem: AddProblem): Task | undefined {
  if (value === null) return undefined;
  const { text, may = [...MAY], runs, verify, puzzle, ...others } = recordOf(value, 'task', addProblem);
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    addProblem('task', unknownWord(unknown, 'nothing that a task says', ['text', 'may', 'runs', 'verify', 'puzzle']));
  if (typeof text !== 'string' || text === '') addProblem('task', 'text says what to bring about');
  if (!isStringList(may) || may.some((one) => !MAY.some((known) => known === one)))
    addProblem('task', `may is a list of what the learner may change${listed(MAY)}`);
  if (puzzle !== undefined) return readPuzzleTask(recordOf(value, 'task', addProblem), addProblem);
  const series = runs === undefined ? undefined : readRuns(runs, addProblem);
  const addToTask = (message: string) => addProblem('task', message);
  return {
    text: String(text),
    // The cast only fails to hold if a problem has been reported.
    may: may as Task['may'],
    ...(series === undefined ? {} : { runs: series }),
    ...(verify === undefined ? {} : { verify: readVerify(recordOf(verify, 'task', addProblem), addToTask) }),
  };
}

/** The moves of an answer are its faults and operations. */
function readPuzzleTask({ text, puzzle = null, ...others }: Readonly<Record<string, Json>>, add: AddProblem): Task {
  const [other] = Object.keys(others);
  if (other !== undefined) add('task', `a puzzle is solved by moves alone, so its task has no ${quote(other)}`);
  const record = recordOf(puzzle, 'task', add);
  const budget = readBudget(record, 'puzzle', ['breaks'], (message) => add('task', message));
  const { breaks } = record;
  if (breaks !== undefined && typeof breaks !== 'string') add('task', 'puzzle.breaks names the claim to break');
  const claim = breaks === undefined ? {} : { breaks: String(breaks) };
  return { text: String(text), may: ['faults', 'workload'], puzzle: { ...budget, ...claim } };
}

function readRuns(value: Json, addProblem: AddProblem): Task['runs'] {
  const { seeds = 1, faults = [], ...others } = recordOf(value, 'task', addProblem);
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) addProblem('task', unknownWord(unknown, 'nothing that runs says', ['seeds', 'faults']));
  const count =
    typeof seeds === 'number' && Number.isInteger(seeds) && seeds >= 1 && seeds <= MAX_SEEDS ? seeds : undefined;
  if (count === undefined) addProblem('task', `runs.seeds is a number from 1 to ${MAX_SEEDS}`);
  if (!isStringList(faults) || faults.some((one) => !TASK_FAULTS.some((known) => known === one)))
    addProblem('task', `runs.faults is a list of kinds of fault${listed(TASK_FAULTS)}`);
  return { seeds: count ?? 1, faults: faults as NonNullable<Task['runs']>['faults'] };
}

function recordOf(value: Json, key: string, addProblem: AddProblem): Readonly<Record<string, Json>> {
  if (value === null) return {};
  if (typeof value === 'object' && !Array.isArray(value)) return value as Readonly<Record<string, Json>>;
  addProblem(key, 'an object');
  return {};
}

function isStringList(value: Json): value is readonly string[] {
  return Array.isArray(value) && value.every((one) => typeof one === 'string');
}
