/** What a live run and its replay share, so that the kernel takes the same steps in both. */
import { unreachable } from '../../core/base/assert.ts';
import { ln } from '../../core/base/elementary.ts';
import { fail } from '../../core/base/result.ts';
import { abridged } from '../../core/base/words.ts';
import type { Json, OperationKind, Range, Scenario } from '../../core/model/scenario.ts';
import { DEFAULTS } from '../../core/scenario/defaults.ts';
import { PROGRAM_PROTOCOL } from '../../core/scenario/text/code.ts';
import { invoke, respond, send, step } from '../../core/sim/define/effects.ts';
import type { ProtocolRuntime } from '../../core/sim/protocol/runtime.ts';
import type { Effect, Reducer } from '../../core/sim/statechart/machine.ts';
import { isJsonObject } from './exact-json.ts';
import { clientsOf, nodesOf, type TestSettings } from './settings.ts';
import type { Action, Tape } from './tape.ts';

/**
 * The least mean delay between servers on the virtual clock, µs. With none, operations would never overlap, and a
 * program that polls a service would stop the clock.
 */
const MIN_VIRTUAL_DELAY = 500;
/** Maelstrom waits for whole milliseconds, so a message with a constant latency can come this much sooner, µs. */
const JITTER = 1000;
const MAX_TYPE_LENGTH = 64;

export type Setup = Pick<Tape, 'program' | 'settings' | 'services' | 'delay' | 'faults' | 'duration'>;

export function delayRangeOf({ latency, latencyDist, hard }: TestSettings, isVirtual: boolean): Range {
  const mean = Math.max(Math.round(latency * 1000), isVirtual ? MIN_VIRTUAL_DELAY : 0);
  if (latencyDist !== 'constant' && latency > 0) return [0, 2 * mean];
  if (!hard || !isVirtual) return [mean, mean];
  return [Math.max(mean - JITTER, 0), Math.max(mean, JITTER)];
}

export function scenarioOf({ program, settings, services, delay, faults, duration }: Setup): Scenario {
  return {
    protocol: PROGRAM_PROTOCOL,
    processes: [...nodesOf(settings), ...services],
    clients: clientsOf(settings),
    seed: settings.seed,
    duration,
    title: `${program}: ${settings.workload}`,
    notes: '',
    network: { ...DEFAULTS.network, delay },
    model: DEFAULTS.model,
    options: {},
    processOptions: {},
    initial: {},
    workload: [],
    faults,
    flaws: [],
  };
}

/** Nodes, services and clients all run `machine`, whose state survives a crash. */
export function runtimeOf({ settings, services, delay }: Setup, machine: Reducer): ProtocolRuntime {
  const servers = settings.nodeCount + services.length;
  return {
    machines: { process: machine, client: machine },
    options: [],
    flaws: [],
    parseInitial: () => fail('a program has no initial values'),
    stable: ({ context }) => context,
    delayOf: (from, to, drawn, [low, high]) => {
      if (from >= servers || to >= servers) return 0;
      // Without latency, a real delay comes from the scheduler: mostly short, and now and then long.
      const isScheduling = settings.latency === 0 && low === delay[0] && high === delay[1];
      if (!(settings.latencyDist === 'exponential' || isScheduling) || low === high) return drawn;
      // Inverse transform sampling, with the mean of the range.
      return low + Math.round(((low - high) / 2) * ln((drawn - low + 0.5) / (high - low + 1)));
    },
    monitors: [],
    situations: [],
  };
}

export function effectOf(action: Action): Effect {
  switch (action[0]) {
    case 'send':
      return send(action[1], typeOf(action[2]), action[2]);
    case 'invoke': {
      const [, , f, value] = action;
      // An operation with `args` may have any name.
      return invoke({ op: f as OperationKind, key: '', args: value === null ? {} : { value } });
    }
    case 'return': {
      const [, status, result, error] = action;
      return status === 'unknown' ? step('giveUp', { error }) : respond(result, status);
    }
    default:
      return unreachable(action);
  }
}

/** A message between nodes needs no type. */
export function typeOf(body: Json): string {
  return isJsonObject(body) && typeof body.type === 'string' ? abridged(body.type, MAX_TYPE_LENGTH) : 'message';
}
