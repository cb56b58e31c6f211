/**
 * The law of `verify`, for the lab's protocols: every simulated run is a way through the states of the search, with the
 * same messages, and a claim breaks on that way where it breaks in the run. `LIGHTCONE_THOROUGH=1` tries many more.
 */

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Action } from '../../../src/analysis/verify/actions.ts';
import { checkVerifiable } from '../../../src/analysis/verify/needs-time.ts';
import { type Step, System } from '../../../src/analysis/verify/system.ts';
import type { Scenario } from '../../../src/core/model/scenario.ts';
import type { TraceEvent } from '../../../src/core/model/trace/trace-event.ts';
import { runToEnd, type Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { promptsOf } from '../../../src/core/sim/protocol/runtime.ts';
import { scenarioOf } from '../../laws/run.ts';
import { IS_LONG } from '../../support/run-count.ts';
import { scenarioArbitrary } from '../../support/scenario-arbitrary.ts';
import { protocols } from '../../support/tested-protocols.ts';

const RUNS = IS_LONG ? 1_000 : 12;
const MAX_EVENTS = 1_500;
const ANY = { timeouts: 1e9, crashes: 1e9, duplicates: 1e9, losses: 1e9 };

/** What they do depends on clocks, or their claims read them: `verify` says so, or refuses. */
const TIMED = ['chain', 'craq', 'fencing', 'lamport', 'vector'];
const verifiable = protocols.filter(
  (protocol) =>
    !TIMED.includes(protocol.id) && checkVerifiable(scenarioOf(protocol.id).scenario, protocol, undefined).ok,
);

/** Goes the way of the run through the states of a search. */
class Follower {
  readonly sent: string[] = [];
  violated: string | undefined;
  private readonly system: System;
  private readonly events: readonly TraceEvent[];
  /** By address: the number of the message in the tables, and how many of its copies are still to arrive. */
  private readonly flying = new Map<string, number>();
  private readonly arrivals = new Map<string, number>();
  private readonly counts = new Map<string, number>();

  constructor({ scenario, protocol }: Simulation, events: readonly TraceEvent[]) {
    this.system = new System(scenario, protocol, undefined, ANY, true);
    this.events = events;
    for (const event of events)
      if (event.kind === 'receive') this.arrivals.set(event.message, (this.arrivals.get(event.message) ?? 0) + 1);
    this.note(this.system.begin([1]));
  }

  follow(event: TraceEvent): void {
    const lane = this.system.processes.lanes.indexOf(event.process ?? '');
    const on = (kind: Action['kind']) => (action: Action) =>
      action.kind === kind && 'lane' in action && action.lane === lane;
    if (event.kind === 'receive' && event.from !== event.process) this.receive(event.message);
    else if (event.kind === 'invoke') this.take(on('ask'));
    else if (event.kind === 'crash') this.take(on('crash'));
    else if (event.kind === 'restart') this.take(on('restart'));
    else if (event.kind === 'resume' && this.system.localAt(lane).starts === 0) this.take(on('restart'));
    else if (event.kind === 'timer') {
      const { protocol, scenario } = this.system.processes;
      const named = [...protocol.timers, ...promptsOf(protocol, event.process, scenario.processes)];
      // Or no scenario could show a violation that needs this timer.
      expect(named.map(({ name }) => name)).toContain(event.timer);
      const set = this.timerOf(event, lane);
      // What is not a set timer is a `trigger` line of the scenario.
      const index = set < 0 ? this.system.localAt(lane).triggers.indexOf(event.timer) : set;
      this.take((action) => on(set < 0 ? 'trigger' : 'timeout')(action) && 'index' in action && action.index === index);
    }
  }

  /** Of several timers of one name, the one that sends what was sent in the run, to the same processes, and takes the same steps. */
  private timerOf({ id, timer }: TraceEvent & { readonly timer: string }, lane: number): number {
    const { processes, locals } = this.system;
    const { timers } = this.system.localAt(lane);
    const named = [...timers.keys()].filter((index) => timers[index]?.name === timer);
    if (named.length < 2) return named[0] ?? -1;
    const sent = this.events.flatMap((event) =>
      event.kind === 'send' && event.cause === id ? [[event.to, event.payload]] : [],
    );
    const sends = (index: number) =>
      processes
        .react(locals[lane] ?? -1, { kind: 'timer', index })
        .sent.map((one) => [processes.lanes[processes.messages[one].to], processes.messages[one].event.payload]);
    const stepsIn = (events) =>
      events.filter(({ kind }) => kind === 'step').map(({ name, detail }) => JSON.stringify([name, detail]));
    const taken = stepsIn(this.events.filter(({ cause }) => cause === id));
    const steps = (index: number) =>
      stepsIn(
        processes.react(locals[lane], { kind: 'timer', index }).observations.map((one) => processes.observations[one]),
      );
    const alike = named.filter((index) => JSON.stringify(sends(index)) === JSON.stringify(sent));
    // A timer that takes no step fits any event, so the one with the most steps is chosen.
    const fitting = alike.filter((index) => steps(index).every((step) => taken.includes(step)));
    return fitting.toSorted((a, b) => steps(b).length - steps(a).length)[0] ?? alike[0] ?? named[0] ?? -1;
  }

  private receive(address: string): void {
    const link = address.split('.')[0];
    // On a link that keeps its order, whatever is still ahead was lost.
    for (const [other, message] of this.system.inOrder ? [...this.flying] : []) {
      if (other === address) break;
      if (other.split('.')[0] !== link) continue;
      this.take((action) => 'message' in action && action.kind !== 'deliver' && action.message === message);
      this.flying.delete(other);
    }
    const left = (this.arrivals.get(address) ?? 0) - 1;
    const message = this.flying.get(address);
    this.arrivals.set(address, left);
    this.take((action) => action.kind === 'deliver' && action.message === message && action.keepsCopy === left > 0);
    if (left === 0) this.flying.delete(address);
  }

  private take(isIt: (action: Action) => boolean): void {
    const action = this.system.actions().find(isIt);
    if (action === undefined) throw new Error('the search has no such step');
    this.note(this.system.act(action));
  }

  private note({ sent, violation }: Step): void {
    const { messages, lanes } = this.system.processes;
    this.violated ??= violation?.claim;
    for (const number of sent) {
      const { from = 0, to = 0, event } = messages[number] ?? {};
      const link = `${lanes[from]}-${lanes[to]}`;
      this.counts.set(link, (this.counts.get(link) ?? 0) + 1);
      const address = `${link}.${this.counts.get(link)}`;
      if (from !== to) this.flying.set(address, number);
      this.sent.push(`${address} ${event?.type}`);
    }
  }
}

function expectFollowed(run: Simulation): void {
  const { trace, verdicts } = run;
  const broken = verdicts.filter(({ type, holds }) => type === 'safety' && holds === false);
  const last = trace.at(Math.min(trace.length, MAX_EVENTS) - 1);
  const end = Math.min(...broken.map(({ at }) => at ?? 0), last, firstTimedVote(run) - 1);
  const events = Array.from({ length: trace.countAt(end) }, (_, id) => trace.event(id));
  const follower = new Follower(run, events);
  const isOpening = ({ at, cause }: TraceEvent) => at === 0 && cause !== undefined && trace.kind(cause) === 'fault';
  for (const event of events) if (follower.violated === undefined && !isOpening(event)) follower.follow(event);
  const expected = broken.filter(({ at }) => at === end).map(({ claim }) => claim);
  expect(expected.length === 0 ? [undefined] : expected).toContain(follower.violated);
  const sent = events.flatMap((event) => (event.kind === 'send' ? [`${event.message} ${event.type}`] : []));
  expect(follower.sent).toEqual(follower.violated === undefined ? sent : sent.slice(0, follower.sent.length));
}

/**
 * With some extensions, a Raft server ignores candidates for a time after it has heard a leader. The search has no
 * clocks, and says that it differs there, so it is followed up to the first request for a vote that depends on this.
 */
function firstTimedVote({ trace, scenario, protocol }: Simulation): number {
  if (!JSON.stringify(protocol.withoutTime?.(scenario) ?? '').includes('hearing its leader')) return Infinity;
  const haveHeard = new Set<number>();
  for (let id = trace.next('receive', 0); id < trace.length; id = trace.next('receive', id + 1)) {
    if (['AppendEntries', 'InstallSnapshot'].includes(trace.word(id))) haveHeard.add(trace.lane(id));
    else if (trace.word(id).endsWith('Vote') && haveHeard.has(trace.lane(id))) return trace.at(id);
  }
  return Infinity;
}

/** Without lies, which the search leaves aside, and crashes of clients: a trace does not show the requests that they miss. */
function followable(scenario: Scenario): Scenario {
  const faults = scenario.faults.filter(
    (fault) => fault.kind !== 'corrupt' && !(fault.kind === 'crash' && scenario.clients.includes(fault.process)),
  );
  // SWIM's `second-path` excuses a node for cuts and pauses. To the search they are losses and delays, which do not.
  const isExcuse = ({ kind }) =>
    scenario.protocol === 'swim' && ['partition', 'isolate', 'cut', 'pause'].includes(kind);
  return { ...scenario, faults: faults.filter((fault) => !isExcuse(fault)) };
}

describe.each(verifiable)('the search of $id', (protocol) => {
  const canFollow = (scenario: Scenario) =>
    scenario.network.transport === 'datagram' && checkVerifiable(scenario, protocol, undefined).ok;

  it('has every random run as a way, and breaks the same claims on it', async () => {
    const scenarios = scenarioArbitrary(protocol, { duration: 2_000_000, faults: 5, requests: 3, flaws: true });
    const property = fc.property(scenarios.filter(canFollow), (scenario) => {
      expectFollowed(runToEnd(followable(scenario), protocol));
    });
    await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
  }, 600_000);

  const flawed = protocol.gallery
    .map(({ path, text }) => ({ path, scenario: scenarioOf(text).scenario }))
    .filter(({ scenario }) => scenario.flaws.length > 0 && canFollow(scenario));
  if (flawed.length > 0)
    it.each(flawed)('breaks the same claim on the way of $path', ({ scenario }) => {
      expectFollowed(runToEnd(followable(scenario), protocol));
    });
});
