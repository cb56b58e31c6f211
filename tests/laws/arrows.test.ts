/** In every form of scene, a press on an arrow opens a message. */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { centreOf } from '../../src/core/base/geometry.ts';
import { isSame } from '../../src/core/base/is-same.ts';
import { passingWorld } from '../../src/core/sim/engine/simulation.ts';
import { arrangeScene, withNeedsOf } from '../../src/draw/scene/forms.ts';
import { pointOn, trackThrough } from '../../src/draw/track.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { measureScene, sceneAt } from '../../src/tell/still-scene.ts';
import { messageTarget, surfaceOf } from '../../src/views/scene/surface.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { SIZES } from '../support/scenes.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const checked = counter();
const SHARES = Array.from({ length: 49 }, (_, index) => (index + 1) / 50);

it.each(labProtocols.filter(({ gallery }) => gallery.length > 0))(
  'each arrow of $id can be pressed',
  ({ id, gallery }) => {
    const run = galleryRun(`${id}/${gallery[0].path}`);
    const inputs = moments(run)
      .flatMap(({ at }) => [at, Math.min(at + 1000, run.reached)])
      .map((at) => sceneAt(run, passingWorld(run, at)));
    const draw = arrangeScene(inputs.reduce(withNeedsOf, atOnce(measureScene(run))), SIZES.laptop);
    for (const input of inputs) {
      const picture = draw({ ...input, isInteractive: true });
      const { frame, scale, focus, flights } = picture;
      const { pick } = surfaceOf(picture, SIZES.laptop, () => input.world.at, false);
      const pressAt = ({ x, y }) => pick({ x: (x - frame.x) * scale, y: (y - frame.y) * scale });
      const others = flights.filter(({ isFaint }) => !isFaint).map(({ message, track }) => ({ message, ...track }));
      for (const arrow of [...focus, ...others].filter(({ message }) => message !== undefined)) {
        const picked = SHARES.map((share) => pointOn(trackThrough(arrow.points), share)).map(pressAt);
        const place = `${arrow.message.address} at ${input.world.at}`;
        expect(
          picked.filter((one) => one === undefined || one.kind === 'link'),
          place,
        ).toEqual([]);
        checked.add('arrows');
        checked.add('lone arrows', Number(others.length === 0));
        // The pill of a passing message can cover a short arrow.
        if (others.length > 0) continue;
        // Of two messages on one line, only one can have the line. The other is pressed at its label.
        const sharesLine = focus.some((other) => other !== arrow && isSame(other.points, arrow.points));
        const onLabel = sharesLine ? [pressAt(centreOf(arrow.box))] : [];
        expect([...picked, ...onLabel], place).toContainEqual(messageTarget(arrow.message));
      }
    }
  },
);

checked.atLeast({ arrows: 100, 'lone arrows': 100 });
