/** Runs a test in real time. The caller owns the clock and the processes; times are µs from its start. */
import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import { Cluster, type RunOptions } from './cluster.ts';
import type { Output, Processes, Program } from './program.ts';
import { resultOf, type TestResult } from './result.ts';
import type { TestSettings } from './settings.ts';

/** The longest wait between two calls of `advance`. */
const TICK: Micros = 100_000;
/** Of a longer gap between two calls, only this much counts. Requests must not time out because the tester stalled. */
const MAX_GAP: Micros = 500_000;

const NOTHING: Output = { lines: [], log: [] };

export class RealTimeRun {
  private readonly cluster: Cluster;
  /** Each node's output that the run has not reached yet. */
  private readonly queues = new Map<string, { readonly at: TrueTime; readonly output: Output }[]>();
  private clock: TrueTime = 0;
  private skipped: Micros = 0;
  private nextReport: TrueTime = 0;

  /** The settings must pass `settingsProblem`. */
  constructor(settings: TestSettings, processes: Processes, options: RunOptions = {}) {
    this.cluster = new Cluster(settings, (node) => this.start(node, processes), options, processes);
  }

  /** Returns when to call it again, or undefined if the run is over. The first call starts the nodes. */
  advance(now: number): number | undefined {
    const at = this.readClock(now);
    // One more microsecond lets output of this very moment through.
    const next = this.cluster.advance(at + 1);
    if (next === undefined) return undefined;
    if (at >= this.nextReport) {
      this.nextReport = at + TICK;
      this.cluster.reportProgress(at);
    }
    return Math.min(next, at + TICK) + this.skipped;
  }

  /** Call `advance` afterwards. Standard error is still taken when the run is over. */
  output(now: number, node: string, { lines, log, ended }: Output): void {
    const at = this.readClock(now);
    this.cluster.log(node, log, at);
    if (lines.length === 0 && ended === undefined) return;
    if (this.queues.get(node)?.push({ at, output: { lines, log: [], ended } }) === 1) this.cluster.wake(node, at);
  }

  /** Ends the run as undecided. `why` is a clause: `it was interrupted`. */
  stop(why: string): void {
    this.cluster.stop(why);
  }

  /** Judges the run, which must be over. */
  result(): TestResult {
    return resultOf(this.cluster.tape());
  }

  private start(node: string, processes: Processes): Program {
    this.queues.set(node, []);
    processes.start(node);
    return {
      step: (now, line) => {
        if (line !== undefined) processes.write(node, line);
        const queue = this.queues.get(node) ?? [];
        const due = line === undefined && (queue[0]?.at ?? now) <= now ? queue.shift() : undefined;
        return { ...(due?.output ?? NOTHING), wakeAt: queue[0]?.at };
      },
    };
  }

  private readClock(now: number): TrueTime {
    const gap = Math.max(Math.floor(now) - this.skipped - this.clock, 0);
    this.skipped += Math.max(gap - MAX_GAP, 0);
    this.clock += Math.min(gap, MAX_GAP);
    return this.clock;
  }
}
