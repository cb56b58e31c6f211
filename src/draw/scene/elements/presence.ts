/** Decides which cards and stopwatches play a part in a picture. */

import * as strings from '#strings/scene.ts';
import { own } from '../../../core/base/own.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { processesIn } from '../../../story/moments/labels.ts';
import type { CardContent } from '../input/content.ts';
import { isPausedOnMoment, type SceneInput } from '../input/scene-input.ts';
import type { SpaceNeeds } from '../needs/space-needs.ts';

/** `faint`: it plays no part in this moment. `unused`: nor in the run, so a file leaves it out. */
export type Presence = 'full' | 'faint' | 'unused';

export function presenceOf(card: CardContent, input: SceneInput, needs: SpaceNeeds): Presence {
  const cardNeeds = needs.cards.get(card.id);
  if (cardNeeds === undefined || input.world.isHeld || isInvolved(card, input)) return 'full';
  if (!cardNeeds.isRelevant || (cardNeeds.isClient && !cardNeeds.isActive)) return 'unused';
  if (cardNeeds.isClient && card.role === strings.done && input.isInteractive && !input.upcoming) return 'faint';
  const isWaiting = input.world.processes.some(({ id, timers }) => id === card.id && timers.length > 0);
  const isIdle = own(input.content.scene.cards ?? {}, card.id)?.idle ?? (cardNeeds.isClient && !isWaiting);
  return isIdle && isSlide(input) && input.focus.length > 0 ? 'faint' : 'full';
}

/** On a slide, a timer matters only to a process that waits in vain for a message of the focus. */
export function showsTimer(id: ProcessId, input: SceneInput): boolean {
  return !isSlide(input) || input.focus.some(({ to, fate }) => to === id && fate === 'missing');
}

/** The run rests on a moment, and nobody is choosing its next move. */
export function isSlide(input: SceneInput): boolean {
  return isPausedOnMoment(input) && !input.world.isHeld;
}

/** The processes of the sentence, and of the scene's own caption. */
export function namedIn({ run, about, content }: SceneInput): readonly ProcessId[] {
  const { caption = '' } = content.scene;
  return [...new Set([...about.processes, ...processesIn(run, [caption])])];
}

export function isInvolved({ id, fault, note, queued, clock }: CardContent, input: SceneInput): boolean {
  const { moment, focus, content, only } = input;
  const named = namedIn(input);
  const linked = [...focus, ...content.pointers].flatMap(({ from, to }) => [from, to]);
  const grouped = content.groups.flatMap(({ of }) => of);
  return (
    fault !== undefined ||
    note !== '' ||
    queued !== undefined ||
    clock !== undefined ||
    [...named, ...linked, ...grouped, ...(only ?? []), ...visibilityIn(moment).shown].includes(id)
  );
}
