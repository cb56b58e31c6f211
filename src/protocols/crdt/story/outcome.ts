/** Whether the replicas agree at the end, and whether the result is the one that their clients asked for. */

import { say } from '#say';
import { reuseRisk, survivorsDo, wipeHarm } from '../../common/replication.ts';
import { count, type EndedRun, livingStates, type OutcomeTelling, type World } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';
import { mergedCounts } from '../algorithm/types/counter.ts';
import { changeText, contentOf } from '../algorithm/words.ts';
import { haveSameState } from '../claims/claims.ts';
import { lostWrites, replicationOf } from './work.ts';

const HARMS = [
  ['counted-once', say`An update was counted twice`],
  ['removed-stays-removed', say`A removed item came back`],
  ['causal-order', say`An operation was applied before one that it depends on`],
] as const;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { trace, verdicts } = run;
  const damage = wipeHarm(world, replicationOf(run));
  if (damage !== undefined) return damage;
  const updates = stepsIn('update', trace).map(({ detail }) => detail.update);
  const [first, ...others] = livingStates(replica, world);
  if (first === undefined) return { text: 'Every replica is down.', result: 'open' };
  if (updates.length === 0) return { text: 'No update has been made.', result: 'open' };
  const agree = others.every((other) => haveSameState(first, other));
  const ending = agree
    ? say`${survivorsDo(world, 'has', 'have')} ${first.data.time === 0 ? 'nothing' : contentOf(first.data)}`
    : say`The replicas still differ`;
  const made = count(updates.length, 'update');
  for (const [id, fault] of HARMS)
    if (verdicts.some(({ claim, holds }) => claim === id && holds === false))
      return {
        text: say`<fault>${fault}</fault>. ${ending} after ${made}.`,
        assumes: [mergedCounts],
        result: 'allowed',
      };
  if (!agree) return { text: say`${ending}.`, result: 'open' };
  const lost = lostWrites(updates, first).at(-1);
  if (lost === undefined)
    return {
      text: say`<settled>${ending}</settled> after ${made}. No client had to wait for another replica.`,
      result: 'fine',
      risk: reuseRisk(run, replicationOf, 'an update'),
    };
  const fault = say`${changeText(lost)} is lost`;
  return {
    text: say`<settled>${ending}</settled>, but <fault>${fault}</fault>. A register keeps only one of two concurrent writes.`,
    result: 'allowed',
  };
}
