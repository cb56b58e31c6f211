/** Whether the lists are right at the end of a run. */

import { say, type Words } from '#say';
import type { OutcomeTelling, ProcessId, RunSoFar, World } from '../../toolkit.ts';
import { eventsOfKind, joined, listOf, withStatus } from '../../toolkit.ts';
import { entryOf, newerWins, newIncarnation, othersWith, updateWins } from '../algorithm/list.ts';
import { helperCount, suspicionExpires } from '../algorithm/member.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { presentMembers } from '../figures/scene.ts';

/** The nodes that have not crashed, but have left or are removed from a list. */
export function wrongedIn(world: World): readonly ProcessId[] {
  const present = presentMembers(world);
  return world.processes
    .filter(({ status }) => status !== 'crashed')
    .map(({ id }) => id)
    .filter((id) => !present.some((one) => one.id === id) || present.some((one) => entryOf(one, id).status === 'dead'));
}

export function outcome(world: World, { scenario: { processes, options }, trace }: RunSoFar): OutcomeTelling {
  const wronged = wrongedIn(world);
  if (wronged.length > 0) return options.rejoin ? ofNotRejoined(wronged, world) : ofWronged(wronged, world);
  const safe = 'When the run ends, no living node is removed.';
  const down = withStatus(world, 'crashed', processes);
  const doubted = presentMembers(world)
    .flatMap((state) => othersWith(state, 'suspect'))
    .find((id) => !down.includes(id));
  if (doubted) return { result: 'open', safe, text: say`The run ends while ${doubted} is suspected, but not down.` };
  const early = down.find((id) => {
    const crash = eventsOfKind(trace, 'crash').find((one) => trace.lanes[trace.lane(one)] === id) ?? 0;
    return stepsIn('remove', trace, { events: crash }).some(({ detail }) => detail.member === id);
  });
  if (early) return { result: 'allowed', text: say`${early} was removed while still alive, and crashed only later.` };
  const back = [...new Set(stepsIn('readmit', trace).map(({ detail }) => detail.member))].filter(
    (id) => !down.includes(id),
  );
  const rejoined = back.length > 0 && say`${listOf(back)} rejoined after a removal`;
  if (down.length > 0)
    return {
      result: 'fine',
      safe,
      text: say`Every living node has removed the crashed ${listOf(down)}${rejoined ? say`. ${rejoined}` : ', and nobody else'}.`,
    };
  const story = trace.steps('suspect').length === 0 ? 'Nobody was suspected' : say`No suspicion is left`;
  const isPaused = withStatus(world, 'paused', processes).length > 0;
  return {
    result: isPaused ? 'open' : 'fine',
    safe,
    text: say`${rejoined || story}: every node lists all others as alive.`,
  };
}

/** A removal is not final here, so the outcome says what keeps it in place. */
function ofNotRejoined(wronged: readonly ProcessId[], world: World): OutcomeTelling {
  const present = presentMembers(world);
  const removals = present.flatMap((node) =>
    present
      .filter((by) => entryOf(by, node.id).status === 'dead')
      .map((by) => ({ node, by, own: entryOf(node, node.id).incarnation, known: entryOf(by, node.id).incarnation })),
  );
  const told = ofWronged(wronged, world);
  const because = (reason: Words) => ({ ...told, text: say`${told.plain} ${reason}`, assumes: [newerWins] });
  if (removals.some(({ node, by }) => entryOf(node, by.id).status === 'dead'))
    return because(say`Nodes that have removed each other exchange no probes, so neither tells the other.`);
  const low = removals.find(({ own, known }) => own <= known);
  return because(
    low
      ? say`To rejoin, ${low.node.id} needs an incarnation above #${low.known}, but it has #${low.own}.`
      : say`The run ends before the higher incarnation has reached every node.`,
  );
}

/** Lists can differ, as on the two sides of a partition. Nodes that have removed the same others share a sentence. */
function ofWronged(wronged: readonly ProcessId[], world: World): OutcomeTelling {
  const present = presentMembers(world);
  const removers = new Map<string, readonly ProcessId[]>();
  for (const state of present) {
    const removed = listOf(othersWith(state, 'dead').filter((id) => wronged.includes(id)));
    if (removed !== '') removers.set(removed, [...(removers.get(removed) ?? []), state.id]);
  }
  const sides = [...removers].slice(0, 2).map(([removed, by]) => say`${listOf(by)} removed ${removed}.`);
  const isAgreed = present.every((one) => wronged.every((id) => id === one.id || entryOf(one, id).status === 'dead'));
  const isPlain = sides.length === 0 || (sides.length === 1 && isAgreed);
  const fault = isPlain
    ? say`${listOf(wronged)} ${wronged.length === 1 ? 'is' : 'are'} alive, but removed`
    : wronged.length === 1
      ? say`${wronged[0]} is not down`
      : say`None of them is down`;
  const plain = joined([...(isPlain ? [] : sides), say`<fault>${fault}</fault>.`]);
  const text = say`${plain} SWIM allows that when no refutation arrives in time.`;
  const assumes = [helperCount, suspicionExpires, updateWins, newIncarnation];
  return { result: 'allowed', text, plain, assumes };
}
