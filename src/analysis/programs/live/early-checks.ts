/** Checks the history and the limits during the load, so that nobody waits for a result that is already known. */
import { historyOf } from '../result.ts';
import { loadLengthOf, type TestSettings } from '../settings.ts';
import { certainViolation } from '../workloads/judge.ts';
import type { Clients } from './clients.ts';
import type { Recorder } from './recorder.ts';

/** The history is checked whenever it has doubled in the first half of the load: together, one more whole check. */
const FIRST_CHECK = 8;
/** The pace is judged once this share of a limit is used. */
const MIN_USED = 0.04;

export class EarlyChecks {
  private readonly settings: TestSettings;
  private readonly recorder: Recorder;
  private readonly clients: Clients;
  private warn: ((text: string) => void) | undefined;
  private nextCheck = FIRST_CHECK;

  constructor(settings: TestSettings, recorder: Recorder, clients: Clients, warn?: (text: string) => void) {
    this.settings = settings;
    this.recorder = recorder;
    this.clients = clients;
    this.warn = warn;
  }

  /** Call it between steps. */
  check(): void {
    if (this.clients.phase !== 'load' || this.recorder.end !== undefined) return;
    if (this.settings.hard) this.checkForViolation();
    this.checkForLimit();
  }

  private checkForViolation(): void {
    const { tasks, progress } = this.clients;
    if (tasks.length < this.nextCheck || progress > 1 / 2) return;
    this.nextCheck = 2 * tasks.length;
    if (certainViolation(this.settings, historyOf(this.recorder.turns)))
      this.recorder.stop('the violation was certain');
  }

  private checkForLimit(): void {
    if (this.warn === undefined) return;
    const { progress } = this.clients;
    const { name, used } = this.recorder.nearestLimit();
    if (used < MIN_USED || used <= progress) return;
    const seconds = Math.ceil((loadLengthOf(this.settings) * progress) / used / 1_000_000);
    this.warn(
      `At this pace the run reaches its limit of ${name} after about ${seconds} s, and cannot pass. Lower --time-limit or --rate, or make the nodes do less.`,
    );
    this.warn = undefined;
  }
}
