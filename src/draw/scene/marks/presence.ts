/** Decides which cards and stopwatches play a part in a still. */

import { own } from '../../../core/base/own.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import type { CardContent } from '../content.ts';
import type { Room } from '../room.ts';
import { isAtRest, type Still } from '../still.ts';

/** `faint`: it plays no part in this moment. `unused`: nor in the run, so a file leaves it out. */
export type Presence = 'full' | 'faint' | 'unused';

export function presenceOf(card: CardContent, still: Still, room: Room): Presence {
  const needs = room.cards.get(card.id);
  if (needs === undefined || still.world.isHeld || isInvolved(card, still)) return 'full';
  if (!needs.isRelevant || (needs.isClient && !needs.isActive)) return 'unused';
  const isIdle = own(still.content.scene.cards ?? {}, card.id)?.idle ?? needs.isClient;
  return isIdle && isSlide(still) && still.focus.length > 0 ? 'faint' : 'full';
}

/** On a slide, a timer matters only to a process that waits in vain for a message of the focus. */
export function showsTimer(id: ProcessId, still: Still): boolean {
  return !isSlide(still) || still.focus.some(({ to, fate }) => to === id && fate === 'missing');
}

/** Beside the arrows of a sentence, healthy links are clutter, unless they can be pressed. */
export function omitsHealthyLinks(still: Still): boolean {
  return !still.isInteractive && isSlide(still) && still.focus.length > 0;
}

/** The run rests on a moment, and nobody is choosing its next move. */
export function isSlide(still: Still): boolean {
  return isAtRest(still) && !still.world.isHeld;
}

/** The processes of the sentence. A protocol writes their ids, and an author may write their names. */
export function namedIn({ moment, content }: Still): readonly ProcessId[] {
  const sentence = `${moment?.text} ${content.scene.caption}`;
  // A ballot such as `2.P1` names nobody.
  const words = sentence.split(/\d\.[A-Z]\w*|\W/);
  const hasName = (name: string) =>
    sentence
      .split(name)
      .slice(1)
      .some((rest) => !/^\w/.test(rest));
  return content.cards
    .filter(({ id, name }) => words.includes(id) || (name.length > id.length && hasName(name)))
    .map(({ id }) => id);
}

export function isInvolved({ id, fault, note, queued, clock }: CardContent, still: Still): boolean {
  const { moment, focus, content, only } = still;
  const named = namedIn(still);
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
