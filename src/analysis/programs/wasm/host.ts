/**
 * Runs a Go module on the virtual clock. An idle Go program calls `poll_oneoff` with standard input and its next timer.
 * The host leaves that call by throwing. Go keeps its stacks in linear memory, so the host can resume later: it repeats
 * the call, then enters the runtime's dispatch loop (`wasm_pc_f_loop` in runtime/asm_wasm.s).
 */
import { own } from '../../../core/base/own.ts';
import { MAX_DURATION } from '../limits.ts';
import type { Ending, Output, Program, StartProgram } from '../program.ts';
import { type Clock, clockCalls, IDLE, WallClock } from './clock.ts';
import { type Exports, type HostCall, wasm } from './engine.ts';
import { type Disk, emptyDisk, fileCalls } from './files.ts';
import { ENDLESS_LOOP, ERRNO, Guest, Stop } from './guest.ts';
import { MAX_CLUSTER_BYTES, MAX_NODE_BYTES, MIB, RUN_FUEL, STEP_FUEL } from './limits.ts';
import { type GoModule, WASI } from './load-module.ts';
import { processCalls } from './process-calls.ts';
import { Streams } from './streams.ts';

/** For all nodes of a run together. */
export interface Budget {
  readonly bytes: number;
  readonly fuel: number;
}

/** What the nodes of a run share. */
interface Machine {
  readonly module: GoModule;
  readonly args: readonly string[];
  readonly budget: Budget;
  readonly used: { bytes: number; fuel: number };
  /** A restarted node replaces its entry. */
  readonly bytesByNode: Map<string, number>;
  readonly disk: Disk;
  readonly wall: WallClock;
}

const NS_PER_US = 1000;
const MAX_CAUSE_CHARACTERS = 200;

/** Call it anew for each run: the nodes that it starts share a budget, a disk and a wall clock. */
export function hostPrograms(
  module: GoModule,
  args: readonly string[] = [],
  budget: Budget = { bytes: MAX_CLUSTER_BYTES, fuel: RUN_FUEL },
): StartProgram {
  let machine: Machine | undefined;
  return (node, seed) => {
    machine ??= {
      module,
      args,
      budget,
      used: { bytes: 0, fuel: 0 },
      bytesByNode: new Map(),
      disk: emptyDisk(),
      wall: new WallClock(seed),
    };
    return new GoProgram(machine, node, seed);
  };
}

class GoProgram implements Program {
  private readonly machine: Machine;
  private readonly node: string;
  private readonly seed: number;
  private readonly guest = new Guest();
  private readonly streams = new Streams();
  private readonly clock: Clock = { now: 0 };
  private exports: Exports | undefined;
  private ended: Ending | undefined;
  /** The first line of Go's crash report. The stack traces after it push it out of the log's last lines. */
  private cause: string | undefined;

  constructor(machine: Machine, node: string, seed: number) {
    this.machine = machine;
    this.node = node;
    this.seed = seed;
  }

  step(now: number, line?: string): Output {
    if (this.ended !== undefined) return { lines: [], log: [], ended: this.ended };
    const { stdin, stdout, stderr } = this.streams;
    this.clock.now = Math.max(this.clock.now, now * NS_PER_US);
    if (line !== undefined) stdin.add(line);
    const ending = this.runUntilIdle() ?? this.chargeBudget();
    if (ending !== undefined) stderr.finishLine();
    const lines = stdout.take();
    const log = stderr.take();
    this.cause = log.find((text) => /^(?:panic|fatal error): /.test(text)) ?? this.cause;
    if (ending === undefined) {
      const wakeAt = Math.ceil((this.clock.wait?.until ?? Infinity) / NS_PER_US);
      return { lines, log, wakeAt: wakeAt <= MAX_DURATION ? wakeAt : undefined };
    }
    this.ended = withCause(ending, this.cause);
    return { lines: ending.kind === 'flood' ? [] : lines, log, ended: this.ended };
  }

  private runUntilIdle(): Ending | undefined {
    this.guest.used = 0;
    try {
      const isNew = this.exports === undefined;
      this.exports ??= this.instantiate();
      this.exports.fuel.value = STEP_FUEL;
      if (isNew) this.exports.start();
      else {
        this.exports.poll(0);
        this.exports.dispatch();
      }
      return { kind: 'exit', detail: 'ended without an exit code' };
    } catch (thrown) {
      return thrown === IDLE ? undefined : endingOf(thrown, this.exports);
    }
  }

  private instantiate(): Exports {
    const { guest, streams } = this;
    const { module, args, disk, wall } = this.machine;
    const calls = {
      ...processCalls(guest, args, this.seed),
      ...clockCalls(guest, this.clock, wall, streams.stdin),
      ...fileCalls(guest, streams, disk),
    };
    const charged =
      (call: HostCall = () => ERRNO.unsupported): HostCall =>
      (...parameters) => {
        guest.charge();
        return call(...parameters);
      };
    const imports = Object.fromEntries(module.calls.map((name) => [name, charged(own(calls, name))]));
    const { exports } = new wasm.Instance(module.compiled, { [WASI]: imports });
    guest.memory = exports.memory;
    return exports;
  }

  private chargeBudget(): Ending | undefined {
    const { budget, used, bytesByNode } = this.machine;
    const { stdin, stdout, stderr } = this.streams;
    const bytes = this.guest.memory.buffer.byteLength + stdin.unreadBytes + stdout.heldBytes + stderr.heldBytes;
    used.bytes += bytes - (bytesByNode.get(this.node) ?? 0);
    bytesByNode.set(this.node, bytes);
    used.fuel += STEP_FUEL - (this.exports?.fuel.value ?? 0) + this.guest.used;
    if (used.bytes > budget.bytes)
      return { kind: 'memory', detail: `brought the memory of all nodes together above ${budget.bytes / MIB} MiB` };
    if (used.fuel > budget.fuel)
      return { kind: 'loop', detail: 'used up the computing time that all nodes together get for one run' };
    return undefined;
  }
}

/** The engine's own message is left out: it differs between engines, and a tape must not. */
function endingOf(thrown: unknown, exports: Exports | undefined): Ending {
  if (thrown instanceof Stop) return thrown.ending;
  if (exports === undefined)
    return { kind: 'memory', detail: 'could not start: this machine has no memory left, or the module is damaged' };
  if (exports.fuel.value < 0) return ENDLESS_LOOP.ending;
  if (/call stack|recursion/i.test(String(thrown)))
    return { kind: 'exit', detail: 'overflowed its stack, as in an endless recursion' };
  return {
    kind: 'exit',
    detail: 'crashed with a WebAssembly trap (if a native executable works, run that in real time)',
  };
}

function withCause(ending: Ending, cause: string | undefined): Ending {
  if (ending.kind !== 'exit' || cause === undefined) return ending;
  if (/^fatal error: .*(?:out of|cannot allocate) memory/.test(cause))
    return { kind: 'memory', detail: `needed more than ${MAX_NODE_BYTES / MIB} MiB of memory` };
  return { kind: 'exit', detail: `${ending.detail} (${cause.slice(0, MAX_CAUSE_CHARACTERS)})` };
}
