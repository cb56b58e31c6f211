/** Makes the messages in a chart pressable, on their line and on their label. */
import { type Box, boxAt, type Point } from '../../../core/base/geometry.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { fateOf } from '../../../story/find-messages.ts';
import { pointOn, trackThrough } from '../../track.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import { sentMessage } from '../input/messages.ts';
import type { SceneInput } from '../input/scene-input.ts';

export interface ChartMessage {
  readonly send: EventId;
  readonly points: readonly Point[];
  readonly label: Box | undefined;
}

const UNLABELLED = { width: 14, height: 14 };

/** The targets have no shapes: the chart has drawn them. A user's scene may name any number, and a message twice. */
export function messageTargets(
  charted: readonly ChartMessage[],
  { run, world, content }: SceneInput,
): readonly DrawnFocus[] {
  const past = run.trace.prefix(world.events);
  return [...new Map(charted.map((one) => [one.send, one])).values()]
    .filter(({ send }) => Number.isInteger(send) && send >= 0 && send < past.length && past.kind(send) === 'send')
    .map(({ send, points, label }): DrawnFocus => {
      const message = sentMessage(run, content.named, send, fateOf(past, send));
      const { from, to, words, fate } = message;
      const box = label ?? boxAt(pointOn(trackThrough(points), 0.5), UNLABELLED);
      return { message, from, to, words, fate, points, box, weight: 'chain', step: undefined, arrow: [], shapes: [] };
    });
}
