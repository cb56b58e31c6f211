/** Who uses each slot of the line, above the delay of each packet of the call. */

import type { Pair, RunSoFar, Scene, TrueTime, World, XyElement } from '../../toolkit.ts';
import { pageAt, roundedLength, seriesColor, tiles, timeAxis } from '../../toolkit.ts';
import { PHONE, RECEIVER, SWITCH } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { hasCircuits, switchIn } from '../algorithm/switch.ts';
import { callDelays, journeysIn } from '../story/journeys.ts';

/** So many slots of a longer run are in view. */
const SLOTS_IN_VIEW = 400;
/** The least height of the delay's axis, in rounds of slots, so that a short delay looks short. */
const MIN_ROUNDS = 4;

export function lineChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const state = switchIn(world);
  const {
    senders,
    queue,
    options: { slot },
  } = state;
  const { from, to } = pageAt(world.at, scenario.duration, SLOTS_IN_VIEW * slot);
  const journeys = journeysIn(trace, from - SLOTS_IN_VIEW * slot).filter(({ until = from }) => until >= from);
  const lost = journeys.filter(({ sender, status }) => sender === PHONE && status === 'abandoned');
  const round = senders.length * slot;
  // One round at the switch, and the links before and after it.
  const bound = round + 2 * scenario.network.delay[1];
  const used = stepsIn('forward', trace, { since: from });
  const rows = [
    ...senders.map((id) => used.filter(({ detail }) => detail.sender === id)),
    stepsIn('unused', trace, { since: from }),
  ];
  const slots = rows.flatMap((row, y) =>
    spansOf(
      row.map(({ at }) => at).filter((at) => at >= from),
      slot,
      to,
    ).map((bar): XyElement => ({ bar, y, color: y < senders.length ? seriesColor(y) : 'grey' })),
  );
  const delays: readonly XyElement[] = [
    { point: [from, MIN_ROUNDS * round] },
    { rule: 'y', at: bound },
    { dots: callDelays(journeys), stems: true, color: seriesColor(senders.indexOf(PHONE)) },
    { dots: lost.map(({ until = from }): Pair => [until, 0]), crosses: true, color: 'fault', label: 'lost' },
  ];
  return {
    cards: tiles(scenario.processes, (id) => (id === SWITCH ? `holds ${queue.length}` : '')),
    plots: [
      {
        x: { unit: 'time', from, to },
        y: { title: `${hasCircuits(state) ? 'Reserved' : 'Shared'} slots on the line from ${SWITCH} to ${RECEIVER}` },
        lanes: [...senders, 'unused'],
        marks: slots,
      },
      {
        x: timeAxis(from, to),
        y: { title: 'Delay of the call', unit: 'duration', from: 0 },
        marks: delays,
        note: `Dashed: the bound of a circuit, ${roundedLength(bound)}.`,
        below: true,
      },
    ],
  };
}

/** Joins slots that follow each other. */
function spansOf(starts: readonly TrueTime[], slot: number, end: TrueTime): readonly Pair[] {
  const spans: Pair[] = [];
  for (const start of starts) {
    const joins = start <= (spans.at(-1)?.[1] ?? -1);
    spans.push([(joins ? spans.pop()?.[0] : undefined) ?? start, Math.min(start + slot, end)]);
  }
  return spans;
}
