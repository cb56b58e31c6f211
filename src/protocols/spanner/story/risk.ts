/** The clock errors and lost disks with which Spanner promises nothing. */
import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import type { Micros, ProcessId, Risk, RunSoFar } from '../../toolkit.ts';
import { accountOf } from '../algorithm/accounts.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { epsilonOf } from '../algorithm/options.ts';
import { atomicity, staleAudit } from '../claims/claims.ts';

interface Reading {
  readonly process: ProcessId;
  readonly at: number;
  /** How far the clock errs in the harmful direction: a coordinator's ahead, an auditor's behind. */
  readonly error: Micros;
  readonly isAudit: boolean;
}

/** The clock readings on which the order of transfers and audits rests. */
export function readingsIn({ trace }: RunSoFar): readonly Reading[] {
  return (['waited', 'begin-audit'] as const).flatMap((name) =>
    stepsIn(name, trace).map(({ id, process, at }) => {
      const ahead = (trace.event(id).clock ?? at) - at;
      return { process, at, error: name === 'waited' ? ahead : -ahead, isAudit: name === 'begin-audit' };
    }),
  );
}

export function clockRisk(run: RunSoFar): Risk | undefined {
  const readings = readingsIn(run);
  const wrong = readings.find(({ error }) => error > epsilonOf(run.scenario));
  if (wrong === undefined || readings.every(({ isAudit }) => isAudit === wrong.isAudit)) return undefined;
  const text = say`The clock of ${wrong.process} is ${wrong.isAudit ? 'slow' : 'fast'} by more than ε, so an audit can miss a transfer that has just finished.`;
  return { text, damage: staleAudit.id };
}

export function diskRisk(run: RunSoFar): Risk | undefined {
  const commits = stepsIn('finish', run.trace).filter(({ detail }) => detail.version);
  const wiped = run.scenario.processes.find((id) => {
    const wipe = wipedAt(run, id);
    return commits.some(({ process, at }) => at < wipe && accountOf(process) === accountOf(id));
  });
  if (wiped === undefined) return undefined;
  const text = say`${wiped} lost its disk, so a commit that only 2 of the 3 servers had stored can be lost.`;
  return { text, damage: atomicity.id };
}
