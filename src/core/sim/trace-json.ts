/** Serializes a run as JSON (trace version 1) for external checkers, and computes its hash. */
import { atOnce } from '../base/at-once.ts';
import type { Json } from '../model/scenario.ts';
import { Fnv64 } from '../model/trace/fnv.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Simulation } from './engine/simulation.ts';
import { isStated } from './goal/goal.ts';

/** Prints one event per line, so that traces can be diffed. `scenario` and `written` are in JSON form. */
export function printTrace(simulation: Simulation, scenario: Json, written?: Json): string {
  return [...traceParts(simulation, scenario, written)].join('');
}

/** Yields the same text in chunks. Some chunks are empty. */
export function* traceParts(simulation: Simulation, scenario: Json, written?: Json): Generator<string> {
  const { trace, verdicts, protocol, matches } = simulation;
  const field = (name: string, value: unknown) => `"${name}":${JSON.stringify(value)},\n`;
  yield `{\n${field('format', 'lightcone-trace')}${field('version', 1)}${field('scenario', scenario)}`;
  if (written !== undefined) yield field('written', written);
  // Clients are processes too: they have lanes, clocks and vectors.
  yield field('processes', trace.lanes);
  // For a run that hit a limit: the time up to which it was computed, µs.
  if (simulation.status === 'exhausted') yield field('stoppedAt', Math.max(simulation.reached, 0));
  yield* listParts('events', trace.length, (id) => trace.event(id));
  yield* listParts('operations', trace.operations.length, (index) => trace.operations[index]);
  yield* listParts('verdicts', verdicts.length, (index) => ({ ...verdicts[index], translation: undefined }));
  const situations = protocol.situations.filter(isStated).map(({ id }) => {
    const { at = null, events = [] } = matches.find(({ situation }) => situation === id) ?? {};
    return { situation: id, reached: at !== null, at, events };
  });
  if (situations.length > 0) yield* listParts('situations', situations.length, (index) => situations[index]);
  const hashing = hashSteps(trace);
  let step = hashing.next();
  for (; step.done !== true; step = hashing.next()) yield '';
  yield `"hash":"${step.value}"\n}\n`;
}

function* listParts(name: string, count: number, entry: (index: number) => unknown): Generator<string> {
  yield `"${name}":[`;
  for (let index = 0; index < count; index += 1) yield `${index > 0 ? ',' : ''}\n${JSON.stringify(entry(index))}`;
  yield count === 0 ? '],\n' : '\n],\n';
}

/**
 * 16 hex digits: FNV-1a, 64 bits, over the events as one JSON array without white space,
 * keys sorted, characters beyond ASCII as \uXXXX.
 */
export function traceHash(trace: Trace): string {
  return atOnce(hashSteps(trace));
}

/** Events hashed between two yields: under a millisecond of work. */
const EVENTS_PER_YIELD = 32;

/** Incremental form of `traceHash`. */
export function* hashSteps(trace: Trace): Generator<undefined, string> {
  const hash = new Fnv64();
  hash.add('[');
  for (let id = 0; id < trace.length; id += 1) {
    if (id > 0) hash.add(',');
    hash.add(canonical(trace.event(id)));
    if (id % EVENTS_PER_YIELD === EVENTS_PER_YIELD - 1) yield;
  }
  hash.add(']');
  return hash.digest();
}

/** JSON with sorted keys, in ASCII. */
function canonical(value: unknown): string {
  return sorted(value).replace(
    /[\u007f-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Strings that need no escaping. Quoting them directly is faster than `JSON.stringify`. */
const PLAIN = /^[\w .-]*$/;

function sorted(value: unknown): string {
  if (typeof value === 'string' && PLAIN.test(value)) return `"${value}"`;
  if (typeof value === 'number' && Number.isFinite(value)) return `${value}`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value) ?? '';
  if (Array.isArray(value)) return `[${value.map(sorted).join(',')}]`;
  let text = '';
  for (const key of Object.keys(value).sort()) {
    const inner: unknown = Reflect.get(value, key);
    if (inner !== undefined) text += `${text === '' ? '' : ','}${sorted(key)}:${sorted(inner)}`;
  }
  return `{${text}}`;
}
