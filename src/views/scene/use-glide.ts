/** When a scene is laid out anew, as for another server, its processes glide to their new places. */

import { type RefObject, useLayoutEffect, useRef } from 'react';
import { centreOf } from '../../core/base/geometry.ts';
import type { Picture } from '../../draw/scene/picture.ts';
import { placeOfPoint, pointOfPlace } from '../../draw/scene/places.ts';
import type { Room } from '../../draw/scene/room.ts';

const GLIDE = { duration: 300, easing: 'ease-out' };

export function useGlide(
  stage: RefObject<HTMLElement | null>,
  picture: Picture | undefined,
  base: Room | undefined,
): void {
  const last = useRef({ picture, base });
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { picture, base };
    if (picture === undefined || before.picture === undefined || before.base === base) return;
    for (const { content, box } of picture.cards) {
      const old = before.picture.cards.find((card) => card.content.id === content.id);
      if (old === undefined) continue;
      const from = pointOfPlace(placeOfPoint(centreOf(old.box), before.picture.frame), picture.frame);
      const { x, y } = centreOf(box);
      stage.current
        ?.querySelector(`[data-process="${CSS.escape(content.id)}"]`)
        ?.animate({ transform: [`translate(${from.x - x}px, ${from.y - y}px)`, 'none'] }, GLIDE);
    }
  }, [stage, picture, base]);
}
