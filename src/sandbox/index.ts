/**
 * The sandbox's entry point: turns the code in a scenario into a protocol, or into claims about another protocol. Await
 * `loadInterpreter` first; everything else is synchronous (docs/dev/adr/sandbox.md).
 */
import type { DataTree } from '../core/base/data-tree.ts';
import type { Problem } from '../core/base/result.ts';
import type { TraceEvent } from '../core/model/trace/trace-event.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { Snapshot } from '../core/sim/statechart/machine.ts';
import { readFields } from './host/data-tree.ts';
import { definitionOf } from './host/definition.ts';
import { kindOf } from './host/kinds.ts';
import { monitorsOf, situationsOf } from './host/monitors.ts';
import type { ProcessContext } from './host/process.ts';
import { type ModuleOutline, readModule } from './host/read-module.ts';
import { Sandbox } from './host/sandbox.ts';
import { answerStates, protocolStates } from './host/state-access.ts';
import { type CodeModule, EMPTY_MODULE, type Task, validateModule } from './host/validate-module.ts';

export { changesClaims } from './host/changed-claims.ts';
export { loadInterpreter, type PageTime } from './host/interpreter.ts';
export { withTask } from './host/read-module.ts';

/** A task, with the claims that must hold and the situations that must occur. */
export interface SetTask extends Task {
  readonly claims: readonly string[];
  readonly situations: readonly string[];
}

/** While a module is cached, the same code gives the same protocol object. */
const CACHE_SIZE = 32;

interface Compiled {
  readonly problems: readonly Problem[];
  readonly outline: ModuleOutline;
  readonly sandbox: Sandbox;
  /** undefined if there are problems. */
  readonly module: CodeModule | undefined;
}

const compiledModules = new Map<string, Compiled>();
const definitions = new Map<string, ProtocolDefinition>();

/** The protocol that the code defines. Invalid code gives a protocol that has `problems` and cannot run. */
export function protocolOf(code: string): ProtocolDefinition {
  return cached(definitions, code, () => {
    const { problems, module = EMPTY_MODULE, sandbox, outline } = compile(code, false);
    return { ...definitionOf(module, sandbox, outline), ...(problems.length === 0 ? {} : { problems }) };
  });
}

/** A built-in protocol, with the claims of the code added to its own. */
export function withClaimsOf(protocol: ProtocolDefinition, code: string): ProtocolDefinition {
  return cached(definitions, `${protocol.id}\n${code}`, () => {
    const { problems, module, sandbox } = compile(code, true);
    if (module === undefined) return { ...protocol, problems };
    const access = protocolStates(sandbox, protocol);
    return {
      ...protocol,
      effort: () => sandbox.effort,
      monitors: [...protocol.monitors, ...monitorsOf(module, access)],
      situations: [...protocol.situations, ...situationsOf(module, access)],
    };
  });
}

/**
 * The algorithm of an answer, with the claims, flaws and consistency model of its exercise. The exercise runs in a separate
 * interpreter, which the answer cannot reach.
 */
export function answeredProtocol(exerciseCode: string, answerCode: string): ProtocolDefinition {
  return cached(definitions, `${exerciseCode}\n---\n${answerCode}`, () => {
    const [exercise, answer] = [compile(exerciseCode, false), compile(answerCode, false)];
    const problems = [...exercise.problems, ...answer.problems];
    if (exercise.module === undefined || answer.module === undefined)
      return { ...definitionOf(EMPTY_MODULE, answer.sandbox, { roles: [], warning: undefined }), problems };
    const claims = { module: exercise.module, access: answerStates(exercise.sandbox, answer.sandbox) };
    return definitionOf(answer.module, answer.sandbox, answer.outline, claims);
  });
}

/** The task that the code sets, if any. `claimsOnly`: the code accompanies a built-in protocol. */
export function taskOf(code: string, claimsOnly = false): SetTask | undefined {
  const { module } = compile(code, claimsOnly);
  if (module?.task === undefined) return undefined;
  return {
    ...module.task,
    claims: [...module.always, ...module.atEnd].map(({ name }) => name),
    situations: module.sometimes.map(({ name }) => name),
  };
}

/** The first line of the handler that ran for the event, from 1; undefined if none ran. */
export function handlerLineOf(code: string, event: TraceEvent): number | undefined {
  const { module, sandbox } = compile(code, false);
  const kind = module && event.process !== undefined ? kindOf(module, sandbox, event.process) : undefined;
  if (kind?.ok !== true) return undefined;
  const { on, timers, startLine } = kind.value;
  if (event.kind === 'receive') return on.find(({ name }) => name === event.type)?.line;
  if (event.kind === 'timer') return timers.find(({ name }) => name === event.timer)?.line;
  return event.kind === 'restart' && startLine > 0 ? startLine : undefined;
}

/** The state of a code process, field by field. Empty for any other process. */
export function stateOf({ context }: Snapshot): readonly (readonly [field: string, value: DataTree])[] {
  const { incarnation, version } = (context ?? {}) as Partial<ProcessContext>;
  if (incarnation === undefined || version === undefined) return [];
  return readFields(incarnation.sandbox.encodeEachField(version));
}

function compile(code: string, claimsOnly: boolean): Compiled {
  return cached(compiledModules, `${claimsOnly}\n${code}`, () => {
    const outline = readModule(code);
    const sandbox = new Sandbox(code, outline);
    if (outline.problems.length > 0) return { problems: outline.problems, outline, sandbox, module: undefined };
    const { report } = sandbox;
    if ('message' in report) {
      const problem = { path: 'code', line: Math.max(report.line, 1), message: report.message };
      return { problems: [problem], outline, sandbox, module: undefined };
    }
    const { module, problems } = validateModule(report, (key) => outline.lines.get(key) ?? 1, claimsOnly);
    return { problems, outline, sandbox, module: problems.length === 0 ? module : undefined };
  });
}

/** Evicts the least recently used entry when the cache is full. */
function cached<Value>(cache: Map<string, Value>, key: string, create: () => Value): Value {
  const value = cache.get(key) ?? create();
  cache.delete(key);
  cache.set(key, value);
  const [oldest] = cache.keys();
  if (cache.size > CACHE_SIZE && oldest !== undefined) cache.delete(oldest);
  return value;
}
