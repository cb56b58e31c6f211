/** A lane for each node with its kept and lost work, and below them the progress of the job. */

import type { Pair, RunSoFar, Scene, TrueTime, World, XyElement } from '../../toolkit.ts';
import { MS, pageAt, tiles, timeAxis } from '../../toolkit.ts';
import { coordinatorIn, isInStep, totalOf } from '../algorithm/coordinator.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { COORDINATOR } from '../algorithm/options.ts';
import { type Stint, stintsSince } from '../story/stints.ts';

/** Single tasks can be told apart on a time axis of this length. */
const PAGE = 10_000 * MS;
/** For all lanes together. A chart has at most 256 elements. */
const MAX_BARS = 250;
/** A curve has at most 4,000 points, and each change takes two. */
const MAX_CHANGES = 1900;
const COLORS = { compute: 'green', lost: 'fault', save: 'now', load: 'yellow', ping: 'grey' } as const;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const { from, to } = pageAt(world.at, scenario.duration, PAGE);
  const state = coordinatorIn(world);
  const stints = stintsSince(trace, from);
  const most = Math.floor(MAX_BARS / state.nodes.length);
  const bars = state.nodes.flatMap((id, lane) =>
    barsOf(
      stints.filter(({ node }) => node === id),
      lane,
      world.at,
    ).slice(-most),
  );
  const changes = stepsIn('progress', trace, { since: from, latest: MAX_CHANGES });
  const curve = [{ at: 0, detail: { tasks: 0 } }, ...changes].flatMap(({ at, detail }, index) =>
    [at, changes[index]?.at ?? world.at].map((x): Pair => [Math.max(x, from), detail.tasks]),
  );
  const dotsOf = (name: string) =>
    trace
      .steps(name, trace.countAt(from - 1))
      .slice(-MAX_CHANGES)
      .map((id): Pair => [trace.at(id), state.nodes.length]);
  const x = timeAxis(from, to);
  return {
    cards: tiles(scenario.processes),
    plots: [
      {
        x,
        y: { title: 'What each node does' },
        lanes: [...state.nodes, COORDINATOR],
        marks: [
          ...bars,
          { dots: dotsOf('checkpoint'), color: 'now', label: 'checkpoint' },
          { dots: dotsOf('rollback'), color: 'fault', label: 'stops all' },
          { dots: dotsOf('exclude'), color: 'fault', label: 'reassigns a task' },
        ],
        note: isInStep(state)
          ? 'Blue: saves a checkpoint. Yellow: loads it.'
          : 'Green: finished or running. Orange: lost.',
      },
      {
        x,
        y: { title: 'Finished tasks', unit: 'count', from: 0, to: totalOf(state) },
        marks: [{ curve, color: 'green', label: `${state.tasks} of ${totalOf(state)}` }],
        below: true,
        minor: true,
      },
    ],
  };
}

/** Stints of one kind share a bar if the gap between them is short. */
function barsOf(stints: readonly Stint[], lane: number, now: TrueTime): readonly XyElement[] {
  const bars: { label: keyof typeof COLORS; bar: [TrueTime, TrueTime] }[] = [];
  for (const { activity, isLost, from, until = now } of stints) {
    const label = isLost ? 'lost' : activity;
    const last = bars.at(-1);
    if (last?.label === label && from - last.bar[1] < (until - from) / 4) last.bar[1] = until;
    else bars.push({ label, bar: [from, until] });
  }
  return bars.map((one) => ({ ...one, y: lane, color: COLORS[one.label] }));
}
