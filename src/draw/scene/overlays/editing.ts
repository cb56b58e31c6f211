/** What a paused scene adds once the user has edited the run: the messages that they have dropped. */
import { distanceToBox } from '../../../core/base/geometry.ts';
import { sendsHitBy } from '../../../core/model/trace/fault-hits.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import type { World } from '../../../core/sim/world.ts';
import { fateOf } from '../../../story/find-messages.ts';
import { pointOn, trackThrough } from '../../track.ts';
import { drawCross } from '../elements/arrow.ts';
import { sentMessage } from '../input/messages.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Picture } from '../picture.ts';

const CROSS = { arm: 7, shares: [0.7, 0.85, 0.5, 0.3] } as const;

/** A message that is dropped late in its flight is lost before the playhead. Its arrow stays, to show the loss. */
export function withDroppedMessage(input: SceneInput, index: number | undefined): SceneInput {
  const { run, world, content, focus } = input;
  const fault = run.scenario.faults[index ?? -1];
  if (index === undefined || fault?.kind !== 'drop') return input;
  const past = run.trace.prefix(world.events);
  const send = sendsHitBy(past, index)[0] ?? findSend(past, fault.message);
  if (send === undefined || focus.some(({ message }) => message?.send === send)) return input;
  const message = sentMessage(run, content.named, send, fateOf(past, send));
  const { from, to, words, fate } = message;
  if (fate !== 'lost') return input;
  return { ...input, focus: [...focus, { from, to, words, fate, message, weight: 'chain', step: undefined }] };
}

/** A dropped message is lost only halfway. Until then a cross shows that the drop has worked. */
export function withDropsShown(picture: Picture, { drawnFlights }: World): Picture {
  const dropped = drawnFlights.filter(({ loss }) => loss?.reason === 'dropped');
  const arrows = [
    ...picture.focus,
    ...picture.flights.map(({ message, track }) => ({ message, points: track.points })),
  ];
  const crosses = arrows
    .filter(({ message }) => dropped.some(({ send, copy }) => send === message?.send && copy === message.copy))
    .map(({ points }) => {
      const track = trackThrough(points);
      const share = CROSS.shares.find((one) =>
        picture.focus.every(({ box }) => distanceToBox(pointOn(track, one), box) > CROSS.arm),
      );
      return drawCross(pointOn(track, share ?? CROSS.shares[0]), CROSS.arm);
    });
  return { ...picture, labels: [...picture.labels, ...crosses] };
}
