/**
 * An event loop as one would write it in an hour, to compare the kernel with. It runs the protocol's own machines with
 * the kernel's message delays, so it computes the same run. It has no claims, keyframes, faults, clock drift or limits.
 */
import { present } from '../../src/core/base/assert.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import type { ProcessEffect } from '../../src/core/sim/engine/carry-out.ts';
import { inputOf } from '../../src/core/sim/engine/process-record.ts';
import { Requests } from '../../src/core/sim/engine/requests.ts';
import { machineFor, type ProtocolRuntime } from '../../src/core/sim/protocol/runtime.ts';
import { drawWithin } from '../../src/core/sim/randomness.ts';
import { start, transition } from '../../src/core/sim/statechart/actor.ts';
import type { ClockReading, Effect, Machine, ProcessEvent, Snapshot } from '../../src/core/sim/statechart/machine.ts';

interface Process {
  readonly id: string;
  readonly lane: number;
  readonly machine: Machine;
  snapshot: Snapshot;
  /** By id: the `order` of the pending timer. A cancelled timer stays in the heap, and is skipped. */
  readonly timers: Map<string, number>;
  /** By receiver: the messages sent so far. */
  readonly sent: number[];
  readonly vector: number[];
}

interface Logged {
  readonly at: number;
  readonly kind: string;
  readonly process: string;
  readonly data: unknown;
  readonly vector: readonly number[];
}

interface Pending {
  readonly at: number;
  readonly order: number;
  readonly to: Process;
  readonly event: ProcessEvent;
  /** undefined for a message. */
  readonly timer: string | undefined;
  readonly send: Logged | undefined;
}

const CANCELLED = -1;
/** Subtracted from the `order` of a message to oneself, which comes before everything else. */
const AHEAD = 2 ** 29;

export class PlainLoop {
  deliveries = 0;
  readonly processes = new Map<string, Process>();
  private readonly log: Logged[] | undefined;
  private readonly scenario: Scenario;
  private readonly readsClock: boolean;
  private readonly heap: Pending[] = [];
  private now = 0;
  private order = 0;

  /** With `keepsLog`, each event is stored as an object with its vector clock. Otherwise nothing is recorded. */
  constructor(scenario: Scenario, protocol: ProtocolRuntime, keepsLog: boolean) {
    this.scenario = scenario;
    this.readsClock = protocol.readsClock === true;
    this.log = keepsLog ? [] : undefined;
    const ids = [...scenario.processes, ...scenario.clients];
    const started = ids.map((id, lane) => {
      const machine = machineFor(protocol, id, scenario.clients.includes(id));
      const input = inputOf({ scenario, protocol }, id, undefined, 0, { wall: 0, monotonic: 0 });
      const [snapshot, effects] = start(machine, input);
      const zeros = () => ids.map(() => 0);
      const process = { id, lane, machine, snapshot, timers: new Map(), sent: zeros(), vector: zeros() };
      this.processes.set(id, process);
      return { process, effects };
    });
    for (const { process, effects } of started) this.execute(process, effects);
  }

  run(): this {
    const requests = new Requests(this.scenario);
    for (let index = 0; requests.at(index) <= this.scenario.duration; index += 1) {
      const at = requests.at(index);
      const client = present(this.processes.get(requests.client(index)), 'client');
      this.runUntil(at - 1);
      this.now = at;
      this.handle(client, { type: 'ask', operation: requests.operation(index), reading: this.readingAt(at) });
    }
    this.runUntil(this.scenario.duration);
    return this;
  }

  private runUntil(end: number): void {
    const { heap } = this;
    while (heap[0] !== undefined && heap[0].at <= end) {
      const { at, order, to, event, timer, send } = pop(heap);
      if (timer === undefined) this.deliveries += 1;
      else if (to.timers.get(timer) !== order) continue;
      this.now = at;
      this.record(to, timer === undefined ? 'receive' : 'timer', send?.data ?? timer, send);
      this.handle(to, timer !== undefined && this.readsClock ? { reading: this.readingAt(at), ...event } : event);
    }
  }

  private handle(process: Process, event: ProcessEvent): void {
    const [snapshot, effects] = transition(process.machine, process.snapshot, event);
    process.snapshot = snapshot;
    this.execute(process, effects);
  }

  private execute(process: Process, effects: readonly Effect[]): void {
    // Machines return no other effects.
    for (const { type, params } of effects as readonly ProcessEffect[]) {
      if (type === 'send') this.send(process, params.to, params.type, params.payload);
      else if (type === 'xstate.cancel') process.timers.set(params.sendId, CANCELLED);
      else if (type !== 'xstate.raise') this.record(process, type, params);
      else if (params.delay !== undefined) {
        const { event, id: timer, delay } = params;
        process.timers.set(timer, this.order);
        push(this.heap, { at: this.now + delay, order: this.order++, to: process, event, timer, send: undefined });
      }
    }
  }

  private send(from: Process, receiver: string, type: string, payload: unknown): void {
    const { seed, network } = this.scenario;
    const to = present(this.processes.get(receiver), 'receiver');
    const number = present(from.sent[to.lane], 'link') + 1;
    from.sent[to.lane] = number;
    const delay = to === from ? 0 : drawWithin(seed, `${from.id}-${to.id}.${number}`, network.delay, '/delay');
    const order = this.order++ - (to === from ? AHEAD : 0);
    const at = this.now + delay;
    const event = { type, from: from.id, payload, reading: this.readingAt(at) };
    push(this.heap, { at, order, to, event, timer: undefined, send: this.record(from, 'send', payload) });
  }

  private readingAt(at: number): ClockReading | undefined {
    return this.readsClock ? { wall: at, monotonic: at } : undefined;
  }

  private record({ id, lane, vector }: Process, kind: string, data: unknown, send?: Logged): Logged | undefined {
    if (this.log === undefined) return undefined;
    // All vectors have an entry for each lane.
    for (let other = 0; send !== undefined && other < vector.length; other += 1)
      vector[other] = Math.max(vector[other] as number, send.vector[other] as number);
    vector[lane] = (vector[lane] as number) + 1;
    const logged = { at: this.now, kind, process: id, data, vector: vector.slice() };
    this.log.push(logged);
    return logged;
  }
}

// A binary heap. The casts read positions inside it.

function push(heap: Pending[], item: Pending): void {
  let hole = heap.length;
  for (; hole > 0 && isBefore(item, heap[(hole - 1) >> 1] as Pending); hole = (hole - 1) >> 1)
    heap[hole] = heap[(hole - 1) >> 1] as Pending;
  heap[hole] = item;
}

function pop(heap: Pending[]): Pending {
  const first = heap[0] as Pending;
  const last = heap.pop() as Pending;
  let hole = 0;
  for (let child = 1; child < heap.length; child = 2 * hole + 1) {
    if (child + 1 < heap.length && isBefore(heap[child + 1] as Pending, heap[child] as Pending)) child += 1;
    if (isBefore(last, heap[child] as Pending)) break;
    heap[hole] = heap[child] as Pending;
    hole = child;
  }
  if (heap.length > 0) heap[hole] = last;
  return first;
}

function isBefore(a: Pending, b: Pending): boolean {
  return a.at < b.at || (a.at === b.at && a.order < b.order);
}
