/** The values that are left at the end, and whether any was lost or kept by mistake. */

import { say } from '#say';
import { reuseRisk, survivorsDo, wipeHarm } from '../../common/replication.ts';
import { type EndedRun, livingStates, type OutcomeTelling, type Risk, type World } from '../../toolkit.ts';
import { valuesText } from '../algorithm/messages.ts';
import { heldAt, replica } from '../algorithm/replica.ts';
import { nextDot, replaces } from '../algorithm/schemes.ts';
import { replicationOf, survivorsAgree } from './work.ts';

const HARMS = [
  ['no-lost-update', 'write was lost', say`a replica discarded a value that the next writer had not seen`],
  ['no-false-conflict', 'false conflict arose', say`a replica kept a value that a client had seen and replaced`],
] as const;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { verdicts } = run;
  for (const [id, fault, cause] of HARMS)
    if (verdicts.some(({ claim, holds }) => claim === id && holds === false))
      return {
        text: say`<fault>A ${fault}</fault>: ${cause}.`,
        assumes: [replaces, nextDot],
        plain: say`At least one ${fault}.`,
        result: 'allowed',
      };
  const damage = wipeHarm(world, replicationOf(run));
  if (damage !== undefined) return damage;
  const states = livingStates(replica, world);
  const keys = [...new Set(states.flatMap((state) => Object.keys(state.keys)))].sort();
  const [first] = states;
  if (first === undefined || keys[0] === undefined) return { text: 'No running replica has a write.', result: 'open' };
  const safe = 'No acknowledged write is lost.';
  if (!survivorsAgree(world))
    return { text: 'The replicas still differ. No write was lost so far.', result: 'open', safe };
  const key = keys.find((one) => heldAt(first, one).versions.length > 1) ?? keys[0];
  const siblings = heldAt(first, key).versions;
  const kept =
    siblings.length > 1
      ? say`${valuesText(siblings)} for ${key}, until a client reads and merges them`
      : say`${key}=${valuesText(siblings)}, with no conflict left`;
  return {
    text: say`<settled>No write was lost</settled>. ${survivorsDo(world, 'keeps', 'keep')} ${kept}.`,
    result: 'fine',
    safe,
    risk: riskIn(run),
  };
}

function riskIn(run: EndedRun): Risk | undefined {
  const risk = reuseRisk(run, replicationOf, say`a write`);
  return risk && { ...risk, damage: 'no-lost-update' };
}
