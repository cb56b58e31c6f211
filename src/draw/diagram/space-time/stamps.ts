/** The stamps of a diagram's dots. A vector's counters are in the order of the lanes. */

import { max, range } from 'd3';
import {
  type ClockKind,
  type ClockValue,
  clockText,
  isStamp,
  readClock,
} from '../../../core/model/trace/logical-clock.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { Joined } from '../../../story/drawn/dots.ts';
import type { DiagramChoices } from './choices.ts';
import type { Arrow } from './content.ts';

interface Drawn {
  readonly joined: readonly Joined[];
  /** Of each dot. */
  readonly lanes: readonly number[];
  readonly arrows: readonly Arrow[];
}

/** Processes that keep this clock have their own values. Otherwise it counts what is drawn, so that a reader can check it. */
export function stampsOf(
  { trace, protocol }: Simulation,
  choices: DiagramChoices,
  drawn: Drawn,
): readonly (string | undefined)[] {
  const { stamps, lanes } = choices;
  if (stamps === 'none') return [];
  if (stamps !== protocol.logicalClock) return counted(drawn, stamps, lanes.length).map(clockText);
  const values = drawn.joined.map((events) => {
    const stamp = events.find((id) => isStamp(trace, id));
    return stamp === undefined ? undefined : readClock(trace, stamp, stamps, true)?.value;
  });
  // A hidden lane keeps its counter, unless that is always 0.
  const counting = trace.lanes.filter((_, lane) => values.some((value) => Array.isArray(value) && value[lane]));
  const order = [...new Set([...lanes, ...counting])].map((id) => trace.lanes.indexOf(id));
  return values.map((value) =>
    value === undefined
      ? undefined
      : clockText(Array.isArray(value) ? order.flatMap((lane) => value[lane] ?? []) : value),
  );
}

function counted({ lanes, arrows }: Drawn, kind: ClockKind, laneCount: number): readonly ClockValue[] {
  const clocks: { readonly lamport: number; readonly vector: readonly number[] }[] = [];
  const latest = new Map<number, number>();
  const sendOf = new Map(arrows.map(({ from, to }) => [to, from]));
  for (const [dot, lane] of lanes.entries()) {
    const before = [latest.get(lane), sendOf.get(dot)].flatMap((one) => clocks[one ?? -1] ?? []);
    clocks.push({
      lamport: (max(before, ({ lamport }) => lamport) ?? 0) + 1,
      vector: range(laneCount).map((one) => (max(before, ({ vector }) => vector[one]) ?? 0) + Number(one === lane)),
    });
    latest.set(lane, dot);
  }
  return clocks.map((clock) => clock[kind]);
}
