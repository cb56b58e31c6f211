/** Whether the replicas agree at the end, and which accepted writes were lost. */

import { say } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import { survivorsDo } from '../../common/replication.ts';
import { type EndedRun, livingStates, type OutcomeTelling, roundedLength, type World } from '../../toolkit.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';
import { largestLead, lastingLead, NOTABLE_LEAD } from './lead.ts';
import { CLOCK_RULES, heldWrites, lostWrites, ORDER_RULES, writeText } from './stamps.ts';
import { contentOf, named, survivorsAgree } from './work.ts';

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  const isBroken = (id: string) => verdicts.some(({ claim, holds }) => claim === id && holds === false);
  if (isBroken('converges')) return undefined;
  if (lastStep('accept', trace) === undefined) return { text: 'No write has reached a replica.', result: 'open' };
  const lost = lostWrites(world, trace);
  const states = livingStates(replica, world);
  const [kept] = states.map(contentOf);
  const agree = kept !== undefined && survivorsAgree(world);
  const differ = kept ? say`The replicas still differ` : say`Every replica is down`;
  const ending = agree
    ? say`<settled>${survivorsDo(world, 'has', 'agree on')} ${named(kept, 'key') || 'an empty store'}</settled>`
    : differ;
  const ahead = largestLead({ scenario, trace });
  if (lost.length === 0 && ahead && ahead.lead >= NOTABLE_LEAD) {
    const plain = say`${ending}, but the timestamp of ${writeText(ahead.write)} was <fault>${roundedLength(ahead.lead)} ahead of every clock</fault>.`;
    const text = say`${plain} The naive hybrid clock puts no bound on that lead.`;
    return { text, plain, assumes: CLOCK_RULES, result: 'allowed' };
  }
  const lead = lastingLead(world, { scenario, trace });
  if (lost.length === 0 && lead >= NOTABLE_LEAD) {
    const plain = say`The hybrid time is still <fault>${roundedLength(lead)} ahead of every clock</fault>.`;
    const text = say`${plain} It never goes back, so timestamps only count up until a clock reaches it. ${ending}.`;
    return { text, plain, assumes: CLOCK_RULES, result: 'allowed' };
  }
  if (lost.length === 0)
    return { text: say`${ending}. No write was lost${agree ? '' : ' so far'}.`, result: agree ? 'fine' : 'open' };
  const held = heldWrites(states);
  const [was, is] = lost.length === 1 ? ['was', 'is'] : ['were', 'are'];
  const fate = lost.some(({ write }) => held.has(write)) ? say`discarded by a replica` : say`${is} lost`;
  const fault = say`${named(lost, 'write')} ${was} accepted and ${fate}`;
  const discarded = new Set(stepsIn('discard', trace).map(({ detail }) => detail.loser));
  const mayBeWiped =
    hasWipe(scenario.faults) && (isBroken('later-survives') || lost.some(({ write }) => !discarded.has(write)));
  const why = isBroken('later-survives')
    ? say` The clocks gave a later write the lower timestamp.`
    : say` Last write wins allows that for concurrent writes.`;
  return {
    text: say`${ending}. <fault>${fault}</fault>.${mayBeWiped ? '' : why}`,
    assumes: isBroken('later-survives') ? [...ORDER_RULES, ...CLOCK_RULES] : ORDER_RULES,
    plain: say`${ending}. ${fault}.`,
    result: 'allowed',
  };
}
