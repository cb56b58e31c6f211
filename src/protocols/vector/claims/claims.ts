/**
 * a → b exactly when V(a) < V(b), in its two directions, held against the kernel's vector clocks.
 * Each new event is held against two events of each process: along a process stamps only grow, so that the events
 * below a stamp are the first ones, those above it the last ones, and borders tell of all the others.
 */

import {
  knownOf,
  noStamps,
  type Stamped,
  type Stamps,
  stampedIn,
  stampsOf,
  withStamp,
} from '../../common/stamped-history.ts';
import type { Claim, Finding, LiveWorld, Situation } from '../../toolkit.ts';
import { broken, clockText, undecided } from '../../toolkit.ts';
import { isLess, type Vector } from '../algorithm/clock.ts';

type History = Stamps<Vector>;

interface Past {
  readonly stamps: History;
  /** A changed rule has lowered a counter, so the borders no longer tell of the other events. */
  readonly hasFallen: boolean;
}

/** Events of one process. Comparing all pairs takes quadratic time. */
const MAX_COMPARED = 300;

const show = ({ process, value }: Stamped<Vector>) => `${process}’s ${clockText(value)}`;

export const beforeIsLess = held(
  'before-is-less',
  'If a happened before b, then V(a) < V(b).',
  ({ stamps }, world, now) => {
    for (const process of world.processes) {
      const list = stampsOf(stamps, process);
      const last = list.get(knownOf(list, process, now) - 1);
      if (last !== undefined && !isLess(last.value, now.value))
        return found(last, now, `${show(last)} happened before ${show(now)}, but is not smaller.`);
    }
    return undefined;
  },
);

export const lessIsBefore = held(
  'less-is-before',
  'If V(a) < V(b), then a happened before b.',
  ({ stamps, hasFallen }, world, now) => {
    const lists = world.processes.map((process) => stampsOf(stamps, process));
    if (hasFallen && lists.some(({ length }) => length > MAX_COMPARED))
      return undecided('A counter went back, and there are too many events to compare all pairs.');
    for (const list of lists) {
      const known = knownOf(list, list.get(0)?.process ?? '', now);
      const places = hasFallen ? [...Array(list.length).keys()] : [];
      const unknown = [known, ...places.slice(known)]
        .map((place) => list.get(place))
        .find((one) => one && isLess(one.value, now.value));
      if (unknown !== undefined)
        return found(unknown, now, `${show(unknown)} is smaller than ${show(now)}, but did not happen before it.`);
      const larger = [list.length - 1, ...places]
        .map((place) => list.get(place))
        .find((one) => one && isLess(now.value, one.value));
      if (larger !== undefined)
        return found(larger, now, `${show(now)} is smaller than ${show(larger)}, which happened earlier.`);
    }
    return undefined;
  },
);

function held(
  id: string,
  claim: string,
  judge: (past: Past, world: LiveWorld, now: Stamped<Vector>) => Finding | undefined,
): Claim<Past> {
  return {
    id,
    claim,
    source: 'Mattern 1989, vector time; Fidge 1988',
    on: ['stamp'],
    start: { stamps: noStamps(), hasFallen: false },
    observe(past, world, event) {
      const now = stampedIn<Vector>(event);
      if (now === undefined) return [past, undefined];
      const hasFallen =
        past.hasFallen ||
        (world.processes.some((one) => Object.keys(world.rulesOf(one)).length > 0) && falls(past.stamps, now));
      return [{ stamps: withStamp(past.stamps, now), hasFallen }, judge(past, world, now)];
    },
  };
}

function falls(stamps: History, { process, value }: Stamped<Vector>): boolean {
  const list = stampsOf(stamps, process);
  return list.get(list.length - 1)?.value.some((count, place) => count > (value[place] ?? 0)) ?? false;
}

function found(earlier: Stamped<Vector>, later: Stamped<Vector>, message: string): Finding {
  return broken([earlier.event, later.event], message);
}

interface Front {
  readonly stamps: History;
  /** Whether the last events were concurrent at the last event already. */
  readonly apart: boolean;
}

/** Nobody's last event is known to anybody else. */
export const allConcurrent: Situation<Front> = {
  id: 'all-concurrent',
  title: 'The last events of all processes are concurrent',
  on: ['stamp'],
  start: { stamps: noStamps(), apart: false },
  observe({ stamps, apart }, world, event) {
    const now = stampedIn<Vector>(event);
    if (now === undefined) return [{ stamps, apart }, undefined];
    const next = withStamp(stamps, now);
    const front = world.processes.map((process) => stampsOf(next, process).get(stampsOf(next, process).length - 1));
    const present = front.filter((one) => one !== undefined);
    const concurrent =
      present.length === front.length &&
      present.every((one) => present.every((other) => one === other || (other.knows[one.process] ?? 0) < one.counter));
    const events = concurrent && !apart ? present.map((one) => one.event).sort((a, b) => a - b) : undefined;
    return [{ stamps: next, apart: concurrent }, events];
  },
};
