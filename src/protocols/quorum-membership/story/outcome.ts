/** Who was declared dead, whether they obeyed, and who works at the end. */
import { say } from '#say';
import type { EndedRun, FoundStep, OutcomeTelling, Risk, Trace, World } from '../../toolkit.ts';
import { count, listOf } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { actsWhileDead, actsWithConsent } from '../claims/claims.ts';
import { statusesOf } from './opinions.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { trace } = run;
  const risk = riskIn(run);
  const statuses = statusesOf(world);
  const declarations = stepsIn('declare', trace);
  const hasty = declarations.find(({ detail }) => 2 * detail.voters.length <= statuses.length)?.detail;
  if (hasty !== undefined) {
    return { result: 'allowed', text: say`${hasty.dead} was declared dead <fault>without a majority</fault>.` };
  }
  const [ignored] = actsOfTheDead(trace);
  if (ignored !== undefined) {
    return {
      result: 'allowed',
      text: say`<fault>${ignored.process} went on working</fault> after the majority had declared it dead.`,
      risk,
    };
  }
  const working = statuses.filter(({ belief }) => belief === 'acts').length;
  const dead = [...new Set(declarations.map(({ detail }) => detail.dead))].sort();
  const story =
    dead.length === 0
      ? say`Nobody was declared dead`
      : say`${dead.length > 3 ? count(dead.length, 'node') : listOf(dead)} ${dead.length === 1 ? 'was' : 'were'} declared dead, and did no more work in that epoch`;
  if (working === 0) return { result: 'open', text: say`${story}. At the end, no node works.`, safe: say`${story}.` };
  const settled = say`${working} of ${statuses.length} nodes ${working === 1 ? 'works' : 'work'}`;
  return {
    result: 'fine',
    text: say`${story}. At the end, <settled>${settled}</settled>.`,
    safe: say`${story}.`,
    risk,
  };
}

function riskIn({ scenario, trace, verdicts }: EndedRun): Risk | undefined {
  if (verdicts.some(({ holds }) => holds === false)) return undefined;
  const damage = actsWhileDead.id;
  const isExcused = verdicts.some(({ claim, holds }) => claim === actsWithConsent.id && holds === null);
  if (isExcused && scenario.faults.some(({ kind }) => kind === 'drift'))
    return {
      text: 'The clocks drift more than assumed, so a node with a slow clock can go on working after it was declared dead.',
      damage,
    };
  const forgetful = stepsIn('vote', trace).find(({ process, at }) =>
    scenario.faults.some(
      (fault) => fault.kind === 'wipe' && fault.process === process && fault.at > at && fault.at <= scenario.duration,
    ),
  )?.process;
  return forgetful
    ? {
        text: say`${forgetful} lost its disk and forgot its votes, so it can support a node that was declared dead.`,
        damage,
      }
    : undefined;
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
