/** Takes in the evaluated module: freezes it, and reports its contents for the host to validate. */
import type { Json } from '../../core/model/scenario.ts';
import type { KindReport, LoadRequest, Members, ModuleNamespace } from '../shared/calls.ts';
import { setStepCounter } from './budget.ts';
import { meteredStringify } from './costs.ts';
import { encode } from './data/encode.ts';
import { inspect } from './data/inspect.ts';
import { strictPrototype } from './data/strict-object.ts';
import { failed } from './failure.ts';
import { freezeTopLevel } from './freeze-top-level.ts';
import {
  type AnyObject,
  create,
  isArray,
  isObject,
  keys,
  parse,
  type SourcePosition,
  stringify,
} from './intrinsics.ts';
import { isKeyOperation } from './process/operations.ts';
import { intern } from './process/words.ts';
import { type Code, type Handler, type Kind, type StateLayout, setProgram } from './program.ts';

const ROLE_NUMBER_FIELDS = ['term', 'epoch', 'ballot', 'view', 'round'];
const CLAIM_KEYS = ['always', 'atEnd', 'sometimes'];
/** Keys of the module that hold JSON. */
const DATA_KEYS = ['operations', 'options', 'flaws', 'consistency', 'task'];
/** At one event, all claims together may spend as much as this many handlers. */
const HANDLERS_FOR_CLAIMS = 4;

export function load(request: string, namespace: ModuleNamespace): string {
  const { bindings, topFunctions, isPlain }: LoadRequest = parse(request);
  setStepCounter(namespace.__lcSteps);
  try {
    const exported = namespace.default;
    if (!isRecord(exported) || typeof exported === 'function')
      throw new TypeError('the module has an "export default { … }", an object');
    const kindEntries = kindsIn(exported);
    const fields = [exported, ...(kindEntries ?? []).map(([, kind]) => kind)].flatMap((part) => keys(stateOf(part)));
    const numberField = ROLE_NUMBER_FIELDS.find((name) => fields.includes(name));
    // The host refuses the module if the report shows other types than the casts below assume.
    const kinds: Record<string, Kind> = create(null);
    for (const [name, own] of kindEntries?.length ? kindEntries : [['', {}] as const])
      kinds[name] = kindOf(name, exported, own, numberField);
    const positions = new Set(topFunctions);
    for (const name of bindings) freezeTopLevel(namespace[name], name, positions);
    freezeTopLevel(exported, 'the module', positions);
    const code: Code & AnyObject = { flaws: {}, ...exported };
    const ownOperations = setOf(listOf(exported.operations));
    const types = setOf(Object.values(kinds).flatMap(({ on }) => keys(on)));
    const typeWords = create(null);
    for (const name of keys(types)) if (!isKeyOperation(name) && !ownOperations[name]) typeWords[name] = intern(name);
    const claims = CLAIM_KEYS.reduce((sum, key) => sum + keys(Object(code[key])).length, 0);
    const claimShare = Math.min(1, HANDLERS_FOR_CLAIMS / claims);
    setProgram({ code, kinds, types, ownOperations, isPlain, typeWords, claimShare });
    return stringify({
      ...kindReportOf(exported),
      numberField: numberField ?? null,
      kinds: kindEntries?.map(([name, kind]) => [name, kindReportOf(kind)]) ?? null,
      kindOf: functionOf(exported.kindOf),
      scene: functionOf(exported.scene),
      ...Object.fromEntries(CLAIM_KEYS.map((key) => [key, membersOf(exported[key])])),
      ...Object.fromEntries(DATA_KEYS.map((key) => [key, jsonOf(exported[key])])),
    });
  } catch (error) {
    return failed(error);
  }
}

function isRecord(value: unknown): value is AnyObject {
  return isObject(value) && !isArray(value);
}

function stateOf({ state }: AnyObject): AnyObject {
  return isRecord(state) ? state : {};
}

function listOf(value: unknown): readonly string[] {
  return isArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

function setOf(names: readonly string[]): Record<string, true> {
  const set = create(null);
  for (const name of names) set[name] = true;
  return set;
}

/** undefined if `kinds` is not an object of objects. */
function kindsIn({ kinds = {} }: AnyObject): (readonly [string, AnyObject])[] | undefined {
  if (!isRecord(kinds)) return undefined;
  const entries = keys(kinds).map((name) => [name, kinds[name]] as const);
  return entries.every((entry): entry is readonly [string, AnyObject] => isRecord(entry[1])) ? entries : undefined;
}

/** What a kind says itself wins over what the module says for all. */
function kindOf(name: string, shared: AnyObject, own: AnyObject, numberField: string | undefined): Kind {
  const handlers = (key: string) => ({ __proto__: null, ...Object(shared[key]), ...Object(own[key]) });
  const timers = handlers('timers');
  const timerWords = create(null);
  for (const timer of keys(timers)) timerWords[timer] = intern(timer);
  return {
    name,
    layout: layoutOf(name === '' ? stateOf(shared) : { ...stateOf(shared), ...stateOf(own) }, numberField),
    start: (own.start ?? shared.start) as Handler | undefined,
    on: handlers('on'),
    timers,
    durable: [...listOf(shared.durable), ...listOf(own.durable)],
    timerWords,
  };
}

function layoutOf(state: AnyObject, numberField: string | undefined): StateLayout {
  const fields = keys(state);
  return {
    fields,
    prototype: strictPrototype('state', fields),
    initial: encode(state, 'state'),
    hasRole: fields.includes('role'),
    numberField: fields.find((field) => field === numberField),
  };
}

function kindReportOf(part: AnyObject): KindReport {
  const state = stateOf(part);
  return {
    keys: keys(part),
    isStateObject: isRecord(part.state),
    fields: keys(state),
    listFields: keys(state).filter((field) => isArray(state[field]) || state[field] instanceof Set),
    start: functionOf(part.start),
    on: membersOf(part.on),
    timers: membersOf(part.timers),
    durable: jsonOf(part.durable),
  };
}

function functionOf(value: unknown): KindReport['start'] {
  return value === undefined ? null : { type: typeof value, line: definitionLine(value) };
}

function membersOf(group: unknown = {}): Members {
  if (!isObject(group)) return inspect(group);
  return keys(group).map((name) => ({ name, type: typeof group[name], line: definitionLine(group[name]) }));
}

function definitionLine(value: unknown): number {
  return typeof value === 'function' ? ((value as SourcePosition).lineNumber ?? 0) : 0;
}

function jsonOf(value: unknown): Json {
  return value === undefined ? null : parse(String(meteredStringify(value)));
}
