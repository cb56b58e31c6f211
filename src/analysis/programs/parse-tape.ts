/** Validates the lines of a tape, which is untrusted input. The kernel can play whatever passes. */
import * as v from 'valibot';
import { abridged } from '../../core/base/words.ts';
import type { Json } from '../../core/model/scenario.ts';
import { MAX_EVENTS } from '../../core/sim/engine/limits.ts';
import { isJsonObject } from './exact-json.ts';
import { DELAY_SCHEMA, faultsSchema, TIME_SCHEMA } from './faults.ts';
import { isTooDeep, MAX_DEPTH } from './limits.ts';
import { MISTAKE_KINDS } from './mistake.ts';
import { SERVICE_NAMES } from './services/services.ts';
import { clientsOf, isClient, nodesOf, SETTINGS_SCHEMA } from './settings.ts';
import type { Tape, Turn } from './tape.ts';
import { workloadProblem } from './workloads/workloads.ts';

export const TAPE_FORMAT = 'lightcone-tape';
export const TAPE_VERSION = 1;

/** The levels that a turn adds around a body or a result. */
const TURN_DEPTH = 8;
const MAX_TEXT_LENGTH = 2000;
const MAX_NAME_LENGTH = 64;

/** Its message is for the user. */
export class BadTape extends Error {}

const text = v.pipe(
  v.string(),
  v.transform((whole) => abridged(whole, MAX_TEXT_LENGTH)),
);
const lineCount = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_EVENTS));

const HEADER_SCHEMA = v.object({
  program: text,
  repeatable: v.boolean(),
  settings: SETTINGS_SCHEMA,
  services: v.pipe(
    v.array(v.picklist(SERVICE_NAMES)),
    v.transform((names) => [...new Set(names)]),
  ),
  delay: DELAY_SCHEMA,
  faults: v.unknown(),
  duration: v.pipe(TIME_SCHEMA, v.minValue(1)),
  turns: lineCount,
  log: lineCount,
  mistake: v.optional(
    v.object({
      kind: v.picklist(MISTAKE_KINDS),
      node: text,
      at: TIME_SCHEMA,
      detail: text,
      line: v.optional(text),
      log: v.pipe(v.array(text), v.maxLength(100)),
    }),
  ),
  stopped: v.optional(text),
});

type Header = v.InferOutput<typeof HEADER_SCHEMA>;

/** Throws `BadTape`. */
export function parseTape(lines: Iterator<string, undefined>): Tape {
  const header = parseHeader(jsonOf(lines.next().value ?? ''));
  const faults = parsed(faultsSchema(header.settings), header.faults, 1);
  let number = 1;
  const next = (): unknown => {
    const { value } = lines.next();
    if (value === undefined) throw new BadTape(`the tape is incomplete: it ends after line ${number}`);
    number += 1;
    return jsonOf(value);
  };
  const isNextTurn = turnChecker(header);
  const turns = Array.from({ length: header.turns }, () => {
    const turn = next();
    if (!isNextTurn(turn)) throw damaged(number, 'this is not a possible step of the run');
    return turn;
  });
  const logLine = v.object({ at: TIME_SCHEMA, node: v.picklist(nodesOf(header.settings)), text });
  const log = Array.from({ length: header.log }, () => parsed(logLine, next(), number)).sort((a, b) => a.at - b.at);
  if (lines.next().value?.trim()) throw damaged(number + 1, 'the header announces fewer lines');
  return { ...header, faults, turns, log };
}

function parseHeader(json: Json | undefined): Header {
  if (!isJsonObject(json) || json.format !== TAPE_FORMAT || typeof json.version !== 'number')
    throw new BadTape('this is not a tape written by "lightcone test --out"');
  if (json.version !== TAPE_VERSION)
    throw new BadTape(`the tape has version ${json.version}, but this Lightcone reads version ${TAPE_VERSION}`);
  const header = parsed(HEADER_SCHEMA, json, 1);
  const problem = workloadProblem(header.settings);
  if (problem !== undefined) throw damaged(1, problem);
  return header;
}

/** Checks turns in their order. It uses no schema, because a tape can have a million. */
function turnChecker({ settings, services, duration }: Header): (turn: unknown) => turn is Turn {
  const nodes = new Set(nodesOf(settings));
  const processes = new Set([...nodes, ...services, ...clientsOf(settings)]);
  const busy = new Set<string>();
  let now = 0;
  const isAction = (process: string, action: unknown): boolean => {
    if (!Array.isArray(action)) return false;
    if (action[0] === 'send') return action.length === 3 && processes.has(action[1]);
    if (action[0] === 'return') {
      const [, status, , error] = action;
      return (
        ['ok', 'fail', 'unknown'].includes(status) &&
        (error === null || isText(error, MAX_TEXT_LENGTH)) &&
        busy.delete(process)
      );
    }
    const [kind, node, f, , final] = action;
    if (kind !== 'invoke' || !isClient(process) || busy.has(process)) return false;
    busy.add(process);
    return nodes.has(node) && isText(f, MAX_NAME_LENGTH) && typeof final === 'boolean';
  };
  return (turn): turn is Turn => {
    if (!Array.isArray(turn) || isTooDeep(turn, MAX_DEPTH + TURN_DEPTH)) return false;
    const [at, process, received, trigger, actions] = turn;
    if (!Number.isInteger(at) || at < now || at > duration || !Number.isInteger(received)) return false;
    if (!processes.has(process) || !(trigger === 'message' || (trigger === 'wake' && at > now))) return false;
    now = at;
    return (
      Array.isArray(actions) && actions.length <= MAX_EVENTS && actions.every((action) => isAction(process, action))
    );
  };
}

function isText(value: unknown, maxLength: number): boolean {
  return typeof value === 'string' && value.length <= maxLength;
}

/** undefined if the line is not JSON. */
function jsonOf(line: string): Json | undefined {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function parsed<Value>(schema: v.GenericSchema<unknown, Value>, json: unknown, line: number): Value {
  const result = v.safeParse(schema, json, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  const path = v.getDotPath(issue);
  throw damaged(line, path === null ? issue.message : `${issue.message} (${path})`);
}

function damaged(line: number, why: string): BadTape {
  return new BadTape(`the tape is damaged in line ${line}: ${abridged(why, 200)}`);
}
