/** `defineProtocol` builds a protocol from one object. Only the id, title, process kinds and messages are required. */
import { localized } from '#language';
import type { Result } from '../../base/result.ts';
import type { Json, OperationKind, ProcessId } from '../../model/scenario.ts';
import type { TraceEvent } from '../../model/trace/trace-event.ts';
import type { Claim, Monitor, Situation } from '../protocol/claims.ts';
import type { GalleryRun, Role, Tone } from '../protocol/presentation.ts';
import type { RoleDetail } from '../protocol/runtime.ts';
import type { Flaw } from '../protocol/syntax.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { isChart } from '../statechart/actor.ts';
import { delaysOf, leafStates } from '../statechart/chart-nodes.ts';
import type { Reducer, Snapshot } from '../statechart/machine.ts';
import { readFields } from './initial.ts';
import { type Cast, cardOf, describe, epochNameOf, type Kind, kind, roleOf, selected } from './kind.ts';
import { inWords, type MessageSpecs, messageKinds, type StepSpecs } from './messages.ts';
import { type OptionSpecs, optionDefinitions } from './options.ts';
import { isProtocolStep } from './reader.ts';
import { predicateOf, tellGiveUp, tellRole } from './tell.ts';
import { mapWords } from './words.ts';

/** Each monitor has its own memory type, which is checked where the monitor is defined. */
// biome-ignore lint/suspicious/noExplicitAny: one list for monitors of every memory
export type Claims = readonly Claim<any>[];
// biome-ignore lint/suspicious/noExplicitAny: one list for situations of every memory
export type Situations = readonly Situation<any>[];

type PassThrough = Pick<
  ProtocolDefinition,
  | 'listing'
  | 'figures'
  | 'scene'
  | 'sceneCaption'
  | 'heldCaption'
  | 'stepLabels'
  | 'accidents'
  | 'periods'
  | 'cut'
  | 'names'
  | 'clientOperations'
  | 'band'
  | 'prompts'
  | 'hasOwnService'
  | 'checkScenario'
  | 'keyWarning'
  | 'initialKinds'
  | 'ownOperations'
  | 'controls'
  | 'adminOffers'
  | 'soleSender'
  | 'extensionsIn'
  | 'tell'
  | 'outcome'
  | 'work'
  | 'measures'
  | 'waitsFor'
  | 'tolerance'
  | 'toleratesWipe'
  | 'whyImpossibleStart'
  | 'impliedStorage'
  | 'sendsAtCrash'
  | 'earlierWrites'
  | 'fieldNotes'
  | 'fieldAliases'
  | 'splitsTexts'
  | 'behaviours'
  | 'readsClock'
  | 'withoutTime'
  | 'interchangeable'
  | 'lie'
  | 'impersonate'
  | 'transportFlaws'
  | 'outcomeOf'
  | 'logicalClock'
>;

export interface ProtocolSpec extends Partial<PassThrough> {
  readonly id: string;
  readonly title: string;
  readonly source?: string;
  /** One sentence for the gallery. */
  readonly summary?: string;
  /** The default number of processes, and the allowed range. */
  readonly processes?: { readonly usual: number; readonly min?: number; readonly max?: number };
  readonly clients?: number;
  /** The kinds of process. Clients use the kind named `client`. */
  readonly kinds: Readonly<Record<string, Kind>>;
  /** Assigns processes to kinds, if there are several. */
  readonly cast?: Cast;
  readonly messages: MessageSpecs;
  /** The protocol's steps, each with the sentence that describes it. */
  readonly steps?: StepSpecs;
  readonly options?: OptionSpecs;
  readonly operations?: readonly OperationKind[];
  /** Titles and tones of roles, by name. Defaults to the top-level states of charts and the ids of reducers. */
  readonly roles?: Readonly<Record<string, Tone | (Omit<Role, 'id' | 'title'> & { readonly title?: string })>>;
  /** Claims with explicit types, in teaching order. An alternative to `always` and `atEnd`. */
  // biome-ignore lint/suspicious/noExplicitAny: one list for monitors of every memory
  readonly claims?: readonly Monitor<any>[];
  /** Safety: holds at every moment. */
  readonly always?: Claims;
  /** Liveness: decided when the run ends. */
  readonly atEnd?: Claims;
  /** Interesting moments that violate no claim. */
  readonly sometimes?: Situations;
  readonly flaws?: readonly Flaw[];
  readonly runs?: readonly GalleryRun[];
  readonly rooms?: string;
}

const MAX_PROCESSES = 16;
/** The client of a protocol without operations. */
const IDLE_CLIENT = kind<Reducer>({ machine: { id: 'idle', start: () => [{}, []], on: {} } });

export function defineProtocol(spec: ProtocolSpec): ProtocolDefinition {
  const definition = { ...definitionOf(spec), englishNames: spec.names ?? {} };
  return mapWords(definition, (key, english) => localized(`${spec.id}:${key}`, english));
}

function definitionOf(spec: ProtocolSpec): ProtocolDefinition {
  const { kinds, cast, messages, steps = {}, processes = { usual: 3 }, clients = 0 } = spec;
  const client = kinds.client ?? IDLE_CLIENT;
  const [main = client] = Object.entries(kinds).flatMap(([name, one]) => (name === 'client' ? [] : [one]));
  const kindOf = (process: ProcessId) => (cast === undefined ? main : (kinds[cast.kindOf(process)] ?? main));
  const byMachine = new Map<unknown, Kind>([client, ...Object.values(kinds)].map((one) => [one.machine, one]));
  const kindFor = ({ machine }: Snapshot) => byMachine.get(machine) ?? main;
  const roles = rolesOf(spec).map((role) => ({ says: predicateOf(role.title), ...role }));
  return {
    source: 'Lightcone',
    summary: '',
    behaviours: [],
    ...spec,
    defaults: { processes: processes.usual, clients },
    limits: { processes: [processes.min ?? 1, processes.max ?? MAX_PROCESSES] },
    ...(cast?.named === undefined ? {} : { named: cast.named }),
    ...(cast?.check === undefined ? {} : { checkCast: cast.check }),
    roles,
    rolesOf: (process) => rolesOfKind(kindOf(process), kinds, roles),
    stepNames: [...new Set(['role', ...Object.keys(steps), ...(kinds.client ? ['give-up'] : [])])],
    messages: messageKinds(messages),
    options: optionDefinitions(spec.options ?? {}),
    operations: spec.operations ?? [],
    entryPoints: client.entryPoints ?? (() => []),
    timers: timersOf(Object.values(kinds)),
    machines: { process: main.machine, client: client.machine },
    machineOf: (process) => kindOf(process).machine,
    parseInitial: (values, process) => readInitial(kindOf(process), values),
    initialOf: (snapshot) => initialOf(kindFor(snapshot), snapshot),
    fieldsOf: (snapshot) => fieldsOf(kindFor(snapshot), snapshot),
    cardOf: (process) => cardOf(kindOf(process)),
    stable: (snapshot) => selected(kindFor(snapshot).durable, snapshot),
    roleOf: (snapshot, before) =>
      snapshot.machine === client.machine && client.role === undefined
        ? undefined
        : roleDetail(kindFor(snapshot), snapshot, before),
    caption: (type, payload) => messages[type]?.caption(payload) || inWords(type).toLowerCase(),
    isRoutine: (type, payload) => messages[type]?.routine(payload) ?? false,
    sentence: (event) => sentenceOf(event, steps, spec.id, roles),
    describe: (snapshot) => describe(kindFor(snapshot), snapshot),
    monitors: [
      ...(spec.claims ?? []),
      ...(spec.always ?? []).map((one) => ({ ...one, type: 'safety' as const })),
      ...(spec.atEnd ?? []).map((one) => ({ ...one, type: 'liveness' as const })),
    ],
    situations: spec.sometimes ?? [],
    flaws: spec.flaws ?? [],
    gallery: spec.runs ?? [],
  };
}

/** Called on almost every event, so it returns `before` without allocating if nothing changed. */
function roleDetail(one: Kind, snapshot: Snapshot, before: RoleDetail | undefined): RoleDetail {
  const role = roleOf(one, snapshot);
  const name = epochNameOf(one, snapshot.context);
  const number = one.epoch?.of(snapshot.context) ?? undefined;
  if (before?.role === role && (name === undefined || before[name] === number)) return before;
  return name === undefined || number === undefined ? { role } : { role, [name]: number };
}

function readInitial({ initial = {} }: Kind, values: Readonly<Record<string, Json>>): Result<unknown, string> {
  return typeof initial === 'function' ? initial(values) : readFields(initial, values);
}

/** The process's current values of the fields that `initial` accepts. */
function initialOf({ initial = {}, initialOf }: Kind, snapshot: Snapshot): Readonly<Record<string, Json>> {
  // A function has no keys.
  return { ...selected(initialOf ?? Object.keys(initial), snapshot) };
}

function fieldsOf(one: Kind, snapshot: Snapshot): Readonly<Record<string, Json>> {
  const name = epochNameOf(one, snapshot.context);
  return { ...(name && { [name]: one.epoch?.of(snapshot.context) ?? null }), ...selected(one.fields, snapshot) };
}

const TONES: readonly Tone[] = ['following', 'seeking', 'leading', 'neutral'];

function rolesOf({ roles, kinds }: ProtocolSpec): readonly Role[] {
  if (roles !== undefined)
    return Object.entries(roles).map(([id, declared]) => {
      const role = typeof declared === 'string' ? { tone: declared } : declared;
      return { title: inWords(id).toLowerCase(), ...role, id };
    });
  const names = Object.entries(kinds).flatMap(([name, one]) => (name === 'client' ? [] : defaultRoles(one)));
  return [...new Set(names)].map((id, index) => ({ id, title: id, tone: TONES[index] ?? 'neutral' }));
}

function defaultRoles(one: Kind): readonly string[] {
  return one.roles ?? (isChart(one.machine) ? topStates(one) : [one.machine.id]);
}

function topStates({ machine }: Kind): readonly string[] {
  return leafStates(machine).map(({ path, key }) => path[0] ?? key);
}

function rolesOfKind(one: Kind, kinds: ProtocolSpec['kinds'], roles: readonly Role[]): readonly string[] {
  const known = (of: Kind) =>
    of.roles ?? (of.role || of === kinds.client ? undefined : [of.machine.id, ...topStates(of)]);
  const own = known(one);
  const others = Object.values(kinds).flatMap((other) => known(other) ?? []);
  return roles.map(({ id }) => id).filter((id) => (own ? own.includes(id) : !others.includes(id)));
}

/** The timers that `trigger` can fire: the charts' named delays and the reducers' declared timers. */
function timersOf(kinds: readonly Kind[]): ProtocolDefinition['timers'] {
  const names = kinds.flatMap(({ machine, timers = [] }) => [...timers, ...delaysOf(machine)]);
  const timer = (name: string) => ({ name, title: inWords(name).toLowerCase() });
  const ofExtensions = kinds.flatMap(({ extensionTimers = [] }) => extensionTimers);
  return [...[...new Set(names)].map(timer), ...ofExtensions.map((name) => ({ ...timer(name), isOptional: true }))];
}

function sentenceOf(event: TraceEvent, steps: StepSpecs, id: string, roles: readonly Role[]): string | undefined {
  if (!isProtocolStep(event) || event.process === undefined) return undefined;
  const { process, detail, name } = event;
  const own = Object.hasOwn(steps, name) ? steps[name] : undefined;
  if (own !== undefined) return own(process, detail);
  if (name === 'give-up') return tellGiveUp(process);
  if (name !== 'role') return undefined;
  const { role, ...number } = detail;
  const says = roles.find((one) => one.id === role)?.says ?? predicateOf(String(role));
  return tellRole(process, localized(`${id}:roles.${role}.says`, says), Object.entries(number)[0]);
}
