/** The lanes that play no part in a picture. */

import { group, range } from 'd3';
import { lettersOf } from '../../../core/sim/display-name.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { hasBand } from '../epochs.ts';
import { mentions } from '../mentions.ts';
import type { Spotlight } from '../spotlight.ts';
import type { Part, Story } from './parts.ts';

/** No message of `parts` touches them, no fault, and not the sentence. Servers under a band show their epochs. */
export function idleLanes(
  { run, span }: Story,
  parts: readonly Pick<Part, 'flights' | 'events'>[],
  spotlight: Spotlight | undefined,
): readonly number[] {
  const { trace, protocol, scenario } = run;
  if (protocol.logicalClock || protocol.cut) return [];
  const targets = scenario.faults
    .filter(({ at }) => at <= span.to)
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
  const counted = peers
    .filter((kind) => kind.length > 2 && (hasBand(protocol) || kind.some((lane) => busy.has(lane))))
    .flat();
  const idle = trace.lanes.flatMap((id, lane) =>
    busy.has(lane) || counted.includes(lane) || mentions(spotlight?.moment.text ?? '', id) ? [] : [lane],
  );
  return idle.length > trace.lanes.length - 2 ? [] : idle;
}
