import { group, range } from 'd3';
import { lettersOf } from '../../../core/sim/display-name.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { hasBand } from '../lanes/epochs.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import type { Excerpt } from './excerpt.ts';

/** More lanes would make the words of a picture that stands alone too small. */
const MAX_COUNTED = 9;

/** The lanes that a picture which stands alone leaves out: no message touches them, no fault, and not the sentence.
 * Servers under a band show their epochs. */
export function idleLanes(
  { trace, protocol, scenario }: Simulation,
  { span, flights, events }: Excerpt,
  spotlight: Spotlight | undefined,
): readonly number[] {
  if (protocol.cut) return [];
  const targets = scenario.faults
    .filter(({ at, kind }) => at <= span.to && !(at === 0 && (kind === 'drift' || kind === 'skew')))
    .flatMap((fault) => ('process' in fault ? [fault.process] : 'from' in fault ? [fault.from, fault.to] : []));
  const busy = new Set([
    ...visibilityIn(spotlight?.moment, 'timeline').shown.map((one) => trace.lanes.indexOf(String(one))),
    ...flights.flatMap(({ send }) => [trace.from(send), trace.to(send)]),
    ...events.map((id) => trace.lane(id)),
    ...(spotlight?.values.flatMap(({ lane, note, items }) => (note || items[0]?.column ? lane : [])) ?? []),
    ...[...targets, ...(spotlight?.silences.flatMap(({ from, to }) => [from, to]) ?? [])].map((id) =>
      trace.lanes.indexOf(id),
    ),
  ]);
  // A sentence that counts servers needs all of their kind in view.
  const peers = [...group(range(trace.serverCount), (lane) => lettersOf(trace.lanes[lane] ?? '')).values()];
  const isCounting = spotlight !== undefined && counts(spotlight);
  const counted = peers
    .filter(
      (kind) =>
        kind.length > 2 &&
        kind.length <= MAX_COUNTED &&
        (protocol.logicalClock
          ? kind.length < 5
          : hasBand(protocol) || (isCounting && kind.some((lane) => busy.has(lane)))),
    )
    .flat();
  const idle = trace.lanes.flatMap((id, lane) =>
    busy.has(lane) || counted.includes(lane) || spotlight?.about.processes.includes(id) ? [] : [lane],
  );
  return idle.length > trace.lanes.length - 2 ? [] : idle;
}

/** A moment about a quorum or an absence, or one of the whole system. */
function counts({ moment: { focus, process } }: Spotlight): boolean {
  return process === undefined || focus?.counted !== undefined || focus?.missing !== undefined;
}
