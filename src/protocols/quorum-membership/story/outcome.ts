/** Who was declared dead, whether they obeyed, and who works at the end. */
import { count, listOf } from '../../../core/base/words.ts';
import type { FoundStep, OutcomeTelling, RunSoFar, Trace, World } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { statusesOf } from './opinions.ts';

export function outcome(world: World, { trace }: RunSoFar): OutcomeTelling {
  const statuses = statusesOf(world);
  const declarations = stepsIn('declare', trace);
  const hasty = declarations.find(({ detail }) => 2 * detail.voters.length <= statuses.length)?.detail;
  if (hasty !== undefined) {
    const fault = 'without a majority';
    return { result: 'harm', text: `${hasty.dead} was declared dead ${fault}.`, phrases: { fault } };
  }
  const [ignored] = actsOfTheDead(trace);
  if (ignored !== undefined) {
    const fault = `${ignored.process} went on working`;
    return { result: 'harm', text: `${fault} after the majority had declared it dead.`, phrases: { fault } };
  }
  const working = statuses.filter(({ belief }) => belief === 'acts').length;
  const dead = [...new Set(declarations.map(({ detail }) => detail.dead))].sort();
  // A declaration can be about an epoch that its node has left behind, and then does not stop it.
  const acts = stepsIn('act', trace);
  const isOutdated = declarations.some((one) =>
    acts.some(
      ({ id, process, detail }) => id < one.id && process === one.detail.dead && detail.epoch > one.detail.epoch,
    ),
  );
  const story =
    dead.length === 0
      ? 'Nobody was declared dead'
      : `${dead.length > 3 ? count(dead.length, 'node') : listOf(dead)} ${isOutdated ? 'got declared dead, once for an epoch that was over already' : 'did no work while declared dead'}`;
  if (working === 0) return { result: 'open', text: `${story}. At the end, no node works.`, safe: `${story}.` };
  const idle = statuses
    .filter(({ belief }) => belief === 'waits' || belief === 'rejoins')
    .map(({ process }) => process);
  const rest =
    idle.length === 0
      ? ''
      : ` No majority supports ${idle.length > 3 ? `${idle.length} running nodes` : listOf(idle)}.`;
  const settled = `${working} of ${statuses.length} nodes ${working === 1 ? 'works' : 'work'}`;
  return { result: 'fine', text: `${story}. At the end, ${settled}.${rest}`, safe: `${story}.`, phrases: { settled } };
}

/** The work that nodes did in an epoch in which they had been declared dead. */
export function actsOfTheDead(trace: Trace): readonly FoundStep<unknown>[] {
  const deaths = new Map(
    stepsIn('declare', trace)
      .toReversed()
      .map(({ id, detail }) => [`${detail.dead} ${detail.epoch}`, id]),
  );
  return stepsIn('act', trace).filter(
    ({ id, process, detail }) => id > (deaths.get(`${process} ${detail.epoch}`) ?? Infinity),
  );
}
