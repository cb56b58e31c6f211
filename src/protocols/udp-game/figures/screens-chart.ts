/** Where each screen shows the players and where they really are, and below it how old each picture was. */
import type { RunSoFar, Scene, World, XyElement } from '../../toolkit.ts';
import { inMs, pageAt, seriesColor, statesIn, tiles, timeAxis } from '../../toolkit.ts';
import { player } from '../algorithm/player.ts';
import { LENGTH, server } from '../algorithm/server.ts';
import { ageLine, picturesOf } from '../story/pictures.ts';

/** The time in view, µs. */
const SPAN = 6_000_000;
const MAX_PLAYERS = 4;

export function screensChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const { from, to } = pageAt(world.at, scenario.duration, SPAN);
  const players = statesIn(player, world).slice(0, MAX_PLAYERS);
  const truth = statesIn(server, world)[0]?.places ?? {};
  const positions = players.flatMap(({ id, places }, lane): XyElement[] => {
    const color = seriesColor(lane);
    const real = truth[id] ?? 0;
    const seen = places[id];
    const isBehind = (seen ?? 0) <= real;
    return [
      { dots: [[real, lane]], color, dashed: true, label: 'on the server', side: isBehind ? 'right' : 'left' },
      {
        dots: seen === undefined ? [] : [[seen, lane]],
        color,
        label: 'on its screen',
        side: isBehind ? 'left' : 'right',
      },
    ];
  });
  const ages = players.map(({ id }, index): XyElement => {
    const curve = ageLine(picturesOf(trace, id, from), world.at);
    return { curve, color: seriesColor(index), label: `${id}: ${inMs(curve.at(-1)?.[1] ?? 0, 0)}`, side: 'right' };
  });
  return {
    cards: tiles(scenario.processes),
    caption:
      'A screen shows the game as it was in its latest snapshot. The older that picture, the further a player can be from where it seems.',
    plots: [
      {
        x: { from: 0, to: LENGTH },
        y: { title: 'Position of each player' },
        lanes: players.map(({ id }) => id),
        marks: positions,
      },
      {
        x: timeAxis(from, to),
        y: { title: 'Age of the picture on each screen', unit: 'duration' },
        marks: ages,
        below: true,
      },
    ],
  };
}
