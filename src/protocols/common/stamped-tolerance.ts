/** Explains why faults leave a logical clock's timestamps correct, and when a lost disk may not. */
import type { Words } from '#say';
import type { EventId, ProcessId, Risk, RunSoFar, Tolerance } from '../toolkit.ts';
import { eventsOfKind, reasonTable } from '../toolkit.ts';
import { hasWipe } from './has-wipe.ts';

interface StampReasons {
  readonly lost: string;
  readonly late: string;
  readonly copied: string;
  /** The id of the flaw that makes a restart reset the clock. */
  readonly forgets: string;
  /** The flaws under which the `late` and `copied` sentences are false. */
  readonly lateUnless: readonly string[];
  readonly copiedUnless: readonly string[];
}

export function stampReasons(reasons: StampReasons): NonNullable<Tolerance['reasons']> {
  const { lost, late, copied, forgets, lateUnless, copiedUnless } = reasons;
  return reasonTable((when) => [
    { provided: ({ scenario }) => !hasWipe(scenario.faults) },
    {
      provided: ({ fault, restart, scenario }) =>
        fault.kind !== 'crash' || restart === undefined || !scenario.flaws.includes(forgets),
    },
    when({ on: 'duplicate', unless: copiedUnless }).tolerated(copied),
    when({ on: 'delay', arrives: true, unless: lateUnless }).tolerated(late),
    when({ on: 'pause', resumes: true, unless: lateUnless }).tolerated(late),
    when({ on: 'loss' })
      .and(({ fault, arrivals }) => fault.kind !== 'crash' && arrivals.length === 0)
      .tolerated(lost),
  ]);
}

/** Reports a risk if a process lost its disk after its first event and then restarted. */
export function forgottenClock({ scenario, trace }: RunSoFar, tell: (process: ProcessId) => Words): Risk | undefined {
  const wiped = scenario.faults
    .filter((fault) => fault.kind === 'wipe')
    .find(({ process, at }) => {
      const isOwn = (id: EventId) => trace.lanes[trace.lane(id)] === process;
      return (
        trace.steps('stamp').some((id) => isOwn(id) && trace.at(id) < at) &&
        eventsOfKind(trace, 'restart').some((id) => isOwn(id) && trace.at(id) >= at)
      );
    });
  return wiped && { text: tell(wiped.process) };
}
