/** The search space: the base scenario with other seeds and additional faults. */

import type { Fault, FaultKind, ProcessId, Scenario, TrueTime } from '../../core/model/scenario.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { promptsOf } from '../../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { draw, drawWithin } from '../../core/sim/randomness.ts';

export interface Space {
  /** The kinds of fault that may be added. If empty, only the seed varies. */
  readonly kinds: readonly AddableKind[];
  /** Maximum faults added to one scenario. */
  readonly faults: number;
  /** Whether to vary the network's delay range too. */
  readonly delays: boolean;
}

/** The space of a blind search, which goes through seeds and adds faults at random times. */
export interface SeedSpace extends Space {
  /** Seeds tried, both ends included. */
  readonly seeds: readonly [first: number, last: number];
}

/** The kinds that a search can add. `corrupt` needs a model that allows it, and `trigger` needs named timers. */
export const ADDABLE = [
  'crash',
  'pause',
  'partition',
  'isolate',
  'cut',
  'degrade',
  'drop',
  'delay',
  'duplicate',
  'skew',
  'drift',
  'trigger',
  'corrupt',
] as const satisfies readonly FaultKind[];
export type AddableKind = (typeof ADDABLE)[number];

export const USUAL_SPACE: SeedSpace = {
  seeds: [1, 100],
  kinds: ['crash', 'pause', 'partition', 'cut', 'drop', 'delay'],
  faults: 3,
  delays: false,
};

/** The kinds that the scenario's protocol and model have. */
export function possibleKinds({ model, processes }: Scenario, protocol: ProtocolDefinition): readonly AddableKind[] {
  const hasTimers = protocol.timers.length > 0 || processes.some((id) => promptsOf(protocol, id, processes).length > 0);
  const hasLies = protocol.behaviours.length > 0 && model.process === 'arbitrary';
  return ADDABLE.filter((kind) => (kind !== 'trigger' || hasTimers) && (kind !== 'corrupt' || hasLies));
}

/** The lab's claims know what they assume of clocks and timers. Code cannot say so, and is left its own. */
const ON_CLOCKS: readonly AddableKind[] = ['skew', 'drift', 'trigger'];

/** What an aimed search adds unless it is told otherwise. */
export function aimedSpace(scenario: Scenario, protocol: ProtocolDefinition): Space {
  const kinds = possibleKinds(scenario, protocol).filter(
    (kind) => !(scenario.code !== undefined && ON_CLOCKS.includes(kind)),
  );
  return { kinds, faults: MAX_ADDED_FAULTS, delays: false };
}

/** Whether the space leaves out nothing of the usual one. */
export function isWhole({ kinds, faults }: Space, scenario: Scenario, protocol: ProtocolDefinition): boolean {
  const usual = aimedSpace(scenario, protocol);
  return faults >= usual.faults && usual.kinds.every((kind) => kinds.includes(kind));
}

/** What a space allows in the terms of `verify`, which has no time. */
export interface Allowance {
  readonly crashes: number;
  readonly duplicates: boolean;
  readonly losses: boolean;
  /** No fault makes a message or a process late, or a timer early. So a timer must not fire at just any moment. */
  readonly isTimely: boolean;
}

const LOSING: readonly AddableKind[] = ['partition', 'isolate', 'cut', 'degrade', 'drop'];
const TIMELY: readonly AddableKind[] = ['crash', 'duplicate', 'corrupt'];

export function allowanceOf(space: Space): Allowance {
  const kinds = space.faults > 0 ? space.kinds : [];
  return {
    crashes: kinds.includes('crash') ? space.faults : 0,
    duplicates: kinds.includes('duplicate'),
    losses: kinds.some((kind) => LOSING.includes(kind)),
    isTimely: kinds.every((kind) => TIMELY.includes(kind)),
  };
}

const MAX_ADDED_FAULTS = 60;

const MS = 1_000;
/** Fault times are multiples of 10 ms, to keep the results readable. */
const GRID = 10 * MS;

/** The number of tries: every seed with every number of faults. */
export function sizeOf({ seeds, faults, kinds }: SeedSpace): number {
  return (seeds[1] - seeds[0] + 1) * (kinds.length === 0 ? 1 : faults + 1);
}

/**
 * The scenario for try number `index` (from 0), or undefined if its faults are invalid. Tries with fewer faults come
 * first, so the first hit is small. It is a pure function, so shards need no coordination.
 */
export function tryOf(
  base: Scenario,
  protocol: ProtocolDefinition,
  space: SeedSpace,
  index: number,
): Scenario | undefined {
  const seeds = space.seeds[1] - space.seeds[0] + 1;
  const seed = space.seeds[0] + (index % seeds);
  const added = Math.floor(index / seeds);
  const trySeed = drawWithin(seed, `explore/${added}`, [0, 0x7fffffff]);
  const faults = Array.from({ length: added }, (_, number) => faultOf(base, protocol, space, trySeed, number));
  if (faults.includes(undefined)) return undefined;
  const scenario: Scenario = {
    ...base,
    seed,
    ...(space.delays ? { network: { ...base.network, delay: delayOf(trySeed) } } : {}),
    faults: [...base.faults, ...(faults as readonly Fault[])],
  };
  // The scenario validator rejects faults that the model or the process names do not allow.
  return isAllowed(scenario, protocol) ? scenario : undefined;
}

export function isAllowed(scenario: Scenario, protocol: ProtocolDefinition): boolean {
  return normalScenario(scenario, protocol).ok;
}

export function delayOf(trySeed: number): readonly [number, number] {
  const low = drawWithin(trySeed, 'delay/low', [1, 40]) * MS;
  return [low, low + drawWithin(trySeed, 'delay/spread', [0, 80]) * MS];
}

function faultOf(
  base: Scenario,
  protocol: ProtocolDefinition,
  space: Space,
  trySeed: number,
  number: number,
): Fault | undefined {
  const address = (purpose: string) => `fault${number}/${purpose}`;
  const within = (purpose: string, low: number, high: number) => drawWithin(trySeed, address(purpose), [low, high]);
  const oneOf = <Value>(purpose: string, values: readonly Value[]): Value | undefined =>
    values[within(purpose, 0, values.length - 1)];
  const kind = oneOf('kind', space.kinds);
  const cells = Math.max(1, Math.floor(base.duration / GRID) - 1);
  const at: TrueTime = within('at', 0, cells) * GRID;
  const until = at + within('length', 1, Math.max(1, Math.floor(cells / 3))) * GRID;
  const lasting = draw(trySeed, address('ends')) < 0.85 ? { at, until } : { at };
  const process = oneOf('process', base.processes);
  const [from, to] = linkOf(base, within('from', 0, 999), within('to', 0, 999));
  if (kind === undefined || process === undefined || from === undefined || to === undefined) return undefined;
  const message = `${from}-${to}.${within('message', 1, 40)}`;
  switch (kind) {
    case 'crash':
    case 'pause':
    case 'isolate':
      return { kind, process, ...lasting };
    case 'partition':
      return { kind, groups: groupsOf(base.processes, (id) => draw(trySeed, address(`side/${id}`)) < 0.5), ...lasting };
    case 'cut':
      return { kind, from, to, bothWays: draw(trySeed, address('ways')) < 0.5, ...lasting };
    case 'degrade':
      return { kind, from: '*', to: '*', bothWays: true, loss: within('loss', 1, 9) / 10, ...lasting };
    case 'drop':
    case 'duplicate':
      return { kind, message, at };
    case 'delay':
      return { kind, message, by: within('by', 1, 60) * GRID, at };
    case 'skew':
      return { kind, process, by: within('skew', -100, 100) * GRID, at };
    case 'drift':
      return { kind, process, ppm: within('drift', -50, 50) * 10_000, ...lasting };
    case 'trigger': {
      const timer = oneOf(
        'timer',
        protocol.timers.filter(({ isOptional }) => !isOptional),
      )?.name;
      return timer === undefined ? undefined : { kind, process, timer, at };
    }
    case 'corrupt': {
      const behaviour = oneOf('behaviour', protocol.behaviours);
      return behaviour === undefined ? undefined : { kind, process, behaviour, ...lasting };
    }
  }
}

/** The two ends of a link. At least one is a server, since clients do not talk to each other. */
function linkOf({ processes, clients }: Scenario, a: number, b: number): readonly (ProcessId | undefined)[] {
  const from = processes[a % processes.length];
  const others = [...processes, ...clients].filter((id) => id !== from);
  const to = others[b % Math.max(others.length, 1)];
  return a % 2 === 0 ? [from, to] : [to, from];
}

/** Two non-empty groups. */
function groupsOf(
  processes: readonly ProcessId[],
  left: (id: ProcessId) => boolean,
): readonly (readonly ProcessId[])[] {
  const one = processes.filter(left);
  if (one.length === 0 || one.length === processes.length) return [processes.slice(0, 1), processes.slice(1)];
  return [one, processes.filter((id) => !one.includes(id))];
}
