/** Where a scene draws the targets of an author's marks. */

import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Markable } from '../../marks/markable.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';

/** An event stands at its process. */
export function markableScene(
  { frame, cards, focus, acting, laneEnds }: Picture,
  { run: { trace }, moment, figure }: SceneInput,
): Markable {
  const cardOf = (id: ProcessId = '') => laneEnds?.get(id) ?? cards.find(({ content }) => content.id === id)?.box;
  return {
    view: figure ?? 'scene',
    frame,
    targets: [...cards.map(({ content }) => content.id), ...focus.flatMap(({ message }) => message?.send ?? [])],
    boxOf(target) {
      if (typeof target === 'string') return cardOf(target);
      const arrow = focus.find(({ message }) => message?.send === target);
      return arrow?.box ?? (target === moment?.event ? acting : undefined) ?? cardOf(trace.lanes[trace.lane(target)]);
    },
  };
}
