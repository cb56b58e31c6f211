/** A module as an ordinary protocol: kernel, store and views need not know that it is code. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { unknownWord } from '../../core/base/sentences.ts';
import type { Json, OptionValue, ProcessId } from '../../core/model/scenario.ts';
import { CUSTOM } from '../../core/scenario/text/code.ts';
import type { OptionDefinition } from '../../core/sim/protocol/options.ts';
import type { MessageKind } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { TAG } from '../shared/tags.ts';
import { codeInAnyOrder } from './any-order.ts';
import { codeClient, storedByClient } from './client.ts';
import { consistencyMonitor } from './consistency.ts';
import { plainFields } from './data-tree.ts';
import { captionOf, describe, rolesOf, sentenceOf } from './description.ts';
import { RUNS_WITHOUT_ERRORS, SOURCE } from './errors.ts';
import { kindOf, kindsOf } from './kinds.ts';
import { monitorsOf, situationsOf } from './monitors.ts';
import { codeProcess, isProcess, operationsOf, type Stored, triggerEvent } from './process.ts';
import type { ModuleOutline } from './read-module.ts';
import type { Sandbox } from './sandbox.ts';
import { sceneOf } from './scene.ts';
import { ownStates, type StateAccess } from './state-access.ts';
import type { CodeModule, Kind } from './validate-module.ts';

const MS = 1000;
const MAX_PROCESSES = 16;
const MAX_OPTION_VALUE = 1_000_000_000;
/** About one step for each pixel of a slider. */
const MAX_DIAL_STEPS = 400;

/** The module that provides claims, flaws and consistency model: the algorithm itself, or the exercise that it answers. */
interface ClaimSource {
  readonly module: CodeModule;
  readonly access: StateAccess;
}

export function definitionOf(
  module: CodeModule,
  sandbox: Sandbox,
  { roles, warning }: Pick<ModuleOutline, 'roles' | 'warning'>,
  claims: ClaimSource = { module, access: ownStates(sandbox) },
): ProtocolDefinition {
  const operations = operationsOf(module);
  const hasKeys = operations.length > module.ownOperations.length;
  const kindAt = (id: ProcessId): Kind => {
    const kind = kindOf(module, sandbox, id);
    return kind.ok ? kind.value : module.kinds[0];
  };
  const serves = (id: ProcessId) => kindAt(id).on.some(({ name }) => operations.includes(name));
  const serversOf = (all: readonly ProcessId[]) => (all.some(serves) ? all.filter(serves) : all);
  const kindNames = module.kinds.flatMap(({ name }) => (name === '' ? [] : [name]));
  return {
    id: CUSTOM,
    title: 'Algorithm of your own',
    source: SOURCE,
    summary: 'This algorithm is written in JavaScript. Open Code to read and change it.',
    figures: hasKeys && module.ownOperations.length === 0 ? ['scene', 'history'] : ['scene'],
    scene: sceneOf(module, sandbox),
    defaults: { processes: 3, clients: 0 },
    checkCast: (processes) => {
      const kinds = kindsOf(module, sandbox, processes);
      return kinds.ok ? undefined : kinds.error.message;
    },
    limits: { processes: [1, MAX_PROCESSES] },
    roles: rolesOf([...new Set([...roles, ...kindNames])]),
    messages: messagesOf(module),
    options: [...Object.entries(module.options).map(optionOf), ...(operations.length === 0 ? [] : CLIENT_OPTIONS)],
    operations,
    // An operation that the code declares takes any argument, so its `via` belongs to the code.
    entryPoints: (op, { processes }) => (module.ownOperations.includes(op) ? [] : serversOf(processes)),
    timers: module.timers.map((name) => ({ name, title: name })),
    prompts: (id) =>
      module.timers
        .filter((name) => kindAt(id).timers.some((timer) => timer.name === name))
        .map((name) => ({ name, title: `Run out ${name}`, event: triggerEvent(name) })),
    behaviours: [],
    machines: {
      process: codeProcess(sandbox, module, warning),
      client: codeClient(serversOf),
    },
    readsClock: true,
    withoutTime: () => ok(''),
    anyOrder: codeInAnyOrder(sandbox),
    chartOfRoles: roles.length > 1,
    effort: () => sandbox.effort + (claims.access.sandbox === sandbox ? 0 : claims.access.sandbox.effort),
    ...initialSyntax(module, kindAt),
    initialOf: ({ context }, isUp = true) => {
      const version = isProcess(context) ? context.version : undefined;
      const text = version && (isUp ? sandbox.encodeEachField(version) : sandbox.encodeDurable(version));
      return typeof text === 'string' ? plainFields(text) : {};
    },
    stable: ({ context }) =>
      isProcess(context) ? ({ kind: 'crashed', context } satisfies Stored) : storedByClient(context),
    caption: (type, payload) => captionOf(type, payload, module),
    sentence: (event) => sentenceOf(event, module),
    describe: (snapshot) => describe(snapshot, module),
    monitors: [
      RUNS_WITHOUT_ERRORS,
      ...monitorsOf(claims.module, claims.access),
      ...(hasKeys ? consistencyMonitor(claims.module.consistency) : []),
    ],
    situations: situationsOf(claims.module, claims.access),
    flaws: flawsOf({ ...claims.module, flaws: { ...module.flaws, ...claims.module.flaws } }),
    gallery: [],
  };
}

function flawsOf({ flaws, always }: CodeModule): ProtocolDefinition['flaws'] {
  const breaks = always.map(({ name }) => name);
  return Object.entries(flaws).map(([id, rule]) => ({ id, title: id, rule, source: SOURCE, breaks, exposedBy: '' }));
}

function messagesOf(module: CodeModule): readonly MessageKind[] {
  const requests = module.types.map((type) => messageKind(type, 'request'));
  return operationsOf(module).length === 0 ? requests : [...requests, messageKind('Reply', 'reply')];
}

function messageKind(type: string, direction: MessageKind['direction']): MessageKind {
  return { type, title: type, direction, tone: 'neutral' };
}

const CLIENT_OPTIONS: readonly OptionDefinition[] = [
  {
    ...{
      id: 'requestTimeout',
      title: 'Request timeout',
      hint: 'How long a client waits before it asks the next process.',
    },
    ...{ perProcess: true, kind: 'duration', fallback: 250 * MS, min: MS, max: 60_000 * MS },
  },
  {
    ...{ id: 'maxTries', title: 'Tries', hint: 'How often a client asks for one operation.' },
    ...{ perProcess: true, kind: 'integer', fallback: 20, min: 1, max: 1000 },
  },
];

/** Numbers are stored in thousandths, as times are in µs. That makes `80` and `80ms` the same value. */
function optionOf([id, fallback]: readonly [string, OptionValue]): OptionDefinition {
  const base = { id, title: id, hint: '', perProcess: true };
  const limits = { min: -MAX_OPTION_VALUE * MS, max: MAX_OPTION_VALUE * MS };
  if (typeof fallback === 'number')
    return { ...base, ...limits, kind: 'number', fallback: thousandths(fallback), dial: dialOf(thousandths(fallback)) };
  if (typeof fallback === 'boolean') return { ...base, kind: 'boolean', fallback };
  if (typeof fallback === 'string') return { ...base, kind: 'text', fallback };
  return { ...base, ...limits, kind: 'numbers', fallback: [thousandths(fallback[0]), thousandths(fallback[1])] };
}

/** The slider goes from 0 to four times the default. If the default is an integer, so are its steps. */
function dialOf(fallback: number): NonNullable<OptionDefinition['dial']> {
  const [from, to] = fallback < 0 ? [4 * fallback, 0] : [0, 4 * fallback || 100 * MS];
  let step = fallback % MS === 0 ? MS : 1;
  while ((to - from) / step > MAX_DIAL_STEPS) step *= 10;
  return { from, to, step };
}

function thousandths(value: number): number {
  return Math.round(value * MS);
}

function initialSyntax(
  { kinds }: CodeModule,
  kindAt: (id: ProcessId) => Kind,
): Pick<ProtocolDefinition, 'parseInitial' | 'initialKinds'> {
  return {
    parseInitial: (values, id) => parseInitial(values, kindAt(id)),
    initialKinds: Object.fromEntries(kinds.flatMap(({ listFields }) => listFields.map((name) => [name, 'list']))),
  };
}

/** `initial S1 term=6` sets durable fields. A list also stands for a Set. */
function parseInitial(values: Readonly<Record<string, Json>>, { durable, listFields }: Kind): Result<Stored, string> {
  const unknown = Object.keys(values).find((field) => !durable.includes(field));
  if (unknown !== undefined) return fail(unknownWord(unknown, 'no durable field', durable));
  // `log=1` is a list of one, as `log=1,1` is a list of two.
  const encoded = Object.entries(values).map(([field, value]) => [
    field,
    tagged(listFields.includes(field) && !Array.isArray(value) ? [value] : value),
  ]);
  return ok({ kind: 'written', text: JSON.stringify(Object.fromEntries(encoded)) });
}

/** Encodes JSON as a saved state. */
function tagged(value: Json): Json {
  if (Array.isArray(value)) return [TAG.array, ...value.map(tagged)];
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, tagged(item as Json)]));
}
