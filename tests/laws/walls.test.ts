/** In every form of scene, a message that a partition stops is drawn no farther than its wall. */

import { expect, it } from 'vitest';
import { printText } from '../../src/core/scenario/text/print.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { runCount } from '../support/run-count.ts';
import { momentTimes, SIZES, sceneOf, stoppedByWalls } from '../support/scenes.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const STARTS = 3;

function anySides(lanes, pick) {
  const first = pick(lanes);
  const second = pick(lanes.filter((id) => id !== first));
  const sides = [[first], [second], []];
  for (const id of lanes) if (id !== first && id !== second) sides[pick([0, 0, 1, 1, 2])].push(id);
  return sides;
}

/** Each process alone, and each border between neighbours. */
function simpleSides(lanes) {
  const alone = lanes.map((id) => [[id], lanes.filter((other) => other !== id), []]);
  return [...alone, ...[...lanes.keys()].slice(2, -1).map((at) => [lanes.slice(0, at), lanes.slice(at), []])];
}

it.each([
  ['crowd', 'raft/start-up', 'scene'],
  ['logs', 'raft/start-up', 'logs'],
  ['logs with cards', 'kafka/acks-0', 'scene'],
  ['cards', 'quorum/read-repair', 'scene'],
  ['hash ring', 'consistent-hashing/remove-a-server', 'scene'],
  ['phases', 'consensus/two-proposers', 'phases'],
  ['routing', 'chord/trust-fingers', 'scene'],
  ['tree', 'nakamoto/fork', 'scene'],
])('no lost message goes through a wall of the form “%s”', (form, path, figure) => {
  const whole = galleryRun(path);
  const pick = picker(SEED, form);
  let stoppedInAll = 0;
  // A random partition may stop nothing, or have no wall, if its sides alternate around a ring.
  // Then each simple partition is tried at each start, until one stops a message.
  const { lanes } = whole.trace;
  const starts = momentTimes(whole).slice(0, STARTS);
  const simple = starts.flatMap((at) => simpleSides(lanes).map((sides) => [sides, at]));
  for (let count = 0; count < runCount(2) || (stoppedInAll === 0 && simple.length > 0); count += 1) {
    const [sides, start] = count < runCount(2) ? [anySides(lanes, pick), pick(starts)] : simple.shift();
    // Every other time, those who are left out are a third side.
    const third = count % 2 === 1 && sides[2].length > 0 ? `/${sides[2]}` : '';
    const line = `@${start / 1000}ms partition ${sides[0]}/${sides[1]}${third}`;
    const run = runText(`${printText(whole.scenario, whole.protocol)}\n${line}`);
    const { inputAt, drawer } = sceneOf(run, figure);
    const size = pick([SIZES.laptop, SIZES.phone]);
    const inputs = momentTimes(run)
      .filter((at) => at >= start)
      .flatMap((at) => [at, Math.min(at + 1000, run.reached)])
      .map(inputAt);
    const stopped = inputs.flatMap((input) => stoppedByWalls(drawer(size)(input), input));
    expect(
      stopped.filter(({ isThrough }) => isThrough),
      line,
    ).toEqual([]);
    stoppedInAll += stopped.length;
  }
  expect(stoppedInAll, 'messages that are drawn up to a wall').toBeGreaterThan(0);
});
