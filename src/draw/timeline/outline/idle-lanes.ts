import { group, range } from 'd3';
import { lettersOf } from '../../../core/sim/display-name.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { hasBand } from '../lanes/epochs.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import type { Part, Story } from './parts.ts';

/** More lanes would make the words of a picture that stands alone too small. */
const MAX_COUNTED = 9;

/** No message of `parts` touches them, no fault, and not the sentence. Servers under a band show their epochs. */
export function idleLanes(
  { run, span }: Story,
  parts: readonly Pick<Part, 'flights' | 'events'>[],
  spotlight: Spotlight | undefined,
  standsAlone = false,
): readonly number[] {
  const { trace, protocol, scenario } = run;
  if (protocol.cut || (protocol.logicalClock && !standsAlone)) return [];
  const targets = scenario.faults
    .filter(({ at, kind }) => at <= span.to && !(standsAlone && at === 0 && (kind === 'drift' || kind === 'skew')))
    .flatMap((fault) => ('process' in fault ? [fault.process] : 'from' in fault ? [fault.from, fault.to] : []));
  const busy = new Set([
    ...visibilityIn(spotlight?.moment, 'timeline').shown.map((one) => trace.lanes.indexOf(String(one))),
    ...parts.flatMap(({ flights }) => flights.flatMap(({ send }) => [trace.from(send), trace.to(send)])),
    ...parts.flatMap(({ events }) => events).map((id) => trace.lane(id)),
    ...(spotlight?.values.map(({ lane }) => lane) ?? []),
    ...[...targets, ...(spotlight?.silences.flatMap(({ from, to }) => [from, to]) ?? [])].map((id) =>
      trace.lanes.indexOf(id),
    ),
  ]);
  // A sentence that counts servers needs all of their kind in view.
  const peers = [...group(range(trace.serverCount), (lane) => lettersOf(trace.lanes[lane] ?? '')).values()];
  const isCounting = !standsAlone || (spotlight !== undefined && counts(spotlight));
  const counted = peers
    .filter(
      (kind) =>
        kind.length > 2 &&
        (!standsAlone || kind.length <= MAX_COUNTED) &&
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
