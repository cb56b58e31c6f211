/** What a process loses in a crash. */

import * as strings from '#strings/paths.ts';
import { abridged, timeText } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';

const MAX_NAMED = 2;

function changedFacts(run: Simulation, lane: number, from: TrueTime, to: TrueTime): readonly string[] {
  // A process that is down keeps its last snapshot, which has its steps of the instant of the crash too.
  const [before = [], after = []] = [from < to ? from : Math.max(from - 1, 0), to].map((at) => {
    const process = passingWorld(run, at).processes[lane];
    return process && run.protocol.describe(process.snapshot).facts;
  });
  return before.flatMap(({ name, value, isDetail }) => {
    const now = after.find((one) => one.name === name)?.value;
    return now === value || isDetail ? [] : [strings.fact(name, abridged(value, 24))];
  });
}

/** What a process has lost between the event at which a fault begins and its restart. */
export function tellRestart(run: Simulation, begin: EventId, restart: EventId): string {
  const { trace } = run;
  const lost = changedFacts(run, trace.lane(restart), trace.at(begin), trace.at(restart));
  const time = timeText(trace.at(restart));
  const process = trace.lanes[trace.lane(restart)] ?? '';
  if (lost.length > 0) return strings.restarts(time, process, lost.slice(0, MAX_NAMED), lost.length > MAX_NAMED);
  return trace.word(restart) === 'wiped' ? strings.restartsEmpty(time, process) : '';
}
