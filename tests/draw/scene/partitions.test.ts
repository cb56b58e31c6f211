import { expect, it } from 'vitest';
import { isCut } from '../../../src/core/sim/define/obstacles.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { withoutOverlaps } from '../../../src/draw/scene/input/partition-overlaps.ts';
import { partitionedLinks, partitionsAt, sidesOf } from '../../../src/draw/scene/input/partitions.ts';
import { runText } from '../../support/gallery-run.ts';
import { picker } from '../../support/random-clicks.ts';

it('the drawn sides of overlapping partitions agree with the network', () => {
  const pick = picker(1, 'sides');
  for (let round = 0; round < 60; round += 1) {
    const lines = [1, 2, 3].map((start) => {
      const groups = [[pick(['S1', 'S2'])], [pick(['S3', 'S4'])], []];
      for (const id of ['S1', 'S2', 'S3', 'S4', 'S5', 'C1'])
        if (!groups.flat().includes(id)) groups[pick([0, 0, 0, 1, 1, 1, 2])].push(id);
      return `@${start}ms..${start + pick([1, 2, 3])}ms partition ${groups[0]}/${groups[1]}`;
    });
    const run = runText(['raft duration=10ms', ...lines].join('\n'));
    const { scenario } = run;
    for (const at of [1500, 2500, 3500, 4500]) {
      const world = worldAt(run, at);
      const sides = sidesOf(partitionsAt(scenario.faults, at));
      for (const side of sides)
        for (const id of side) expect(sides.flat().filter((other) => !isCut(world, id, other))).toEqual(side);
      const drawn = { ...scenario, faults: withoutOverlaps(scenario.faults) };
      expect(partitionedLinks(drawn, at)).toEqual(partitionedLinks(scenario, at));
    }
  }
});
