/** The messages over time, and when each node is in the critical section. */

import { journeyElements, journeysSince, recentTimes } from '../../common/message-elements.ts';
import type { ProcessId, RunSoFar, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { cardsOf, eventsOfKind, firstInMiddle, statesIn } from '../../toolkit.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { keepsQueue, type Node, oneToken } from '../algorithm/state.ts';

const MAX_MARKS = 40;
/** More messages have no labels. */
const MAX_LABELS = 12;
/** The least time that is shown, in message delays. */
const SHOWN = 6.5;
/** A turn lies beside its lane, clear of the arrows, by this share of the chart's height. */
const ASIDE = 0.035;

export function turnsChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const [first] = statesIn(node, world);
  if (first === undefined) return {};
  const lanes = lanesOf(first);
  const x = recentTimes(trace, Math.max(first.options.hold, SHOWN * scenario.network.delay[1], 1));
  const journeys = journeysSince(trace, x.from, world.at)
    .filter(({ from, to }) => lanes.includes(from) && lanes.includes(to))
    .slice(-MAX_MARKS);
  const arrows = journeys.flatMap((one) => {
    const name = trace.word(one.send).toLowerCase().replace('acquire', 'request');
    const isSlow = one.endsAt - one.sentAt > scenario.network.delay[1];
    const color = isSlow ? 'fault' : name === 'request' ? 'now' : name === 'release' ? 'neutral' : 'leading';
    const label = journeys.length > MAX_LABELS ? undefined : isSlow ? `slow ${name}` : name;
    return journeyElements(one, [lanes.indexOf(one.from), lanes.indexOf(one.to)], { color, label, side: 'right' });
  });
  const waits = world.processes
    .filter(({ status, snapshot }) => status !== 'crashed' && snapshot.value === 'waiting')
    .map(
      ({ id }): XyElement => ({
        dots: [[Math.min(world.at, x.to), lanes.indexOf(id)]],
        color: 'seeking',
        label: 'waits',
        side: 'right',
      }),
    );
  const coordinator = first.options.algorithm === 'central' && coordinatorOf(first);
  return {
    cards: cardsOf(world, ({ id }) => ({ role: id === coordinator ? 'coordinator' : '', tone: 'neutral' })),
    plots: [
      {
        x,
        lanes,
        marks: [...turnElements(lanes, world, trace), ...restartElements(first, lanes, trace), ...arrows, ...waits],
      },
    ],
  };
}

function lanesOf({ processes, options }: Node): readonly ProcessId[] {
  const lastFirst = [...processes.slice(-1), ...processes.slice(0, -1)];
  if (options.algorithm === 'central') return firstInMiddle(lastFirst);
  return options.algorithm === 'token-ring' ? lastFirst : processes;
}

function turnElements(lanes: readonly ProcessId[], world: World, trace: Trace): readonly XyElement[] {
  const exits = stepsIn('exit', trace, { latest: MAX_MARKS }).map(({ id }) => id);
  const ends = [...exits, ...eventsOfKind(trace, 'crash')].sort((a, b) => a - b);
  const turns = stepsIn('enter', trace, { latest: MAX_MARKS }).map((entry) => ({
    ...entry,
    end: ends.find((id) => id > entry.id && trace.lane(id) === trace.lane(entry.id)),
  }));
  return turns.flatMap(({ id, at, process, end }): readonly XyElement[] => {
    const y = lanes.indexOf(process);
    const until = end === undefined ? world.at : trace.at(end);
    const clashes = turns.some((other) => other.id < id && (other.end ?? Infinity) > id);
    const color = clashes ? 'fault' : 'leading';
    if (until > at)
      return [
        {
          bar: [at, until],
          y: y + (y === 0 ? -ASIDE : ASIDE) * lanes.length,
          color,
          label: 'in critical section',
          side: 'above',
        },
      ];
    return [{ dots: [[at, y]], color, label: clashes ? 'enters too' : 'enters', side: 'right', strong: true }];
  });
}

/** What the last node, which coordinates or makes the token, did wrong at its latest restart. */
function restartElements(state: Node, lanes: readonly ProcessId[], trace: Trace): readonly XyElement[] {
  const last = coordinatorOf(state);
  const restart = eventsOfKind(trace, 'restart').findLast((id) => trace.lanes[trace.lane(id)] === last);
  const isCentral = state.options.algorithm === 'central';
  const isWrong = isCentral ? !keepsQueue(state) : state.options.algorithm === 'token-ring' && !oneToken(state);
  if (restart === undefined || !isWrong) return [];
  const label = isCentral ? 'forgot its queue' : 'made a new token';
  return [{ dots: [[trace.at(restart), lanes.indexOf(last)]], color: 'fault', label, side: 'above' }];
}
