import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { withDropsShown } from '../../../src/draw/scene/overlays/editing.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { runText, textOf } from '../../support/gallery-run.ts';
import { SIZES } from '../../support/scenes.ts';

const run = runText(`${textOf('raft/start-up')}\n@1.02s drop S4-S2.20\n@1.020392s crash S4`);
const input = { ...sceneAt(run, worldAt(run, 1_020_392)), isInteractive: true };
const picture = arrangeScene(atOnce(measureScene(run)), SIZES.laptop)(input);

it('a crash leaves the heartbeats that are on their way', () => {
  expect(input.moment.title).toBe('S4 crashes');
  expect(picture.flights.map(({ message }) => message.to).sort()).toEqual(['S1', 'S2', 'S3', 'S5']);
});

it('a dropped message has a cross before it is lost', () => {
  expect(withDropsShown(picture, input.world).labels.slice(picture.labels.length)).toMatchObject([{ stroke: 'fault' }]);
});
