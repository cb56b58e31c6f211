/** The values that are left at the end, and whether any was lost or kept by mistake. */

import { abridged } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  operationWork,
  type RunSoFar,
  stateIn,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { finalValue, replicationWork, survivors, survivorsDo, wipeHarm } from '../../common/replication.ts';
import { damageCount } from '../../common/request-words.ts';
import { type Version, valuesText } from '../algorithm/messages.ts';
import { type Replica, replica } from '../algorithm/replica.ts';
import { judge, noHistory } from '../claims/history.ts';
import { replicationOf } from './work.ts';

const HARMS = [
  ['no-lost-update', 'A write was lost', 'a replica discarded a value that the next writer had not seen'],
  ['no-false-conflict', 'A false conflict arose', 'a replica kept a value that a client had seen and replaced'],
] as const;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { verdicts } = run;
  for (const [id, fault, cause] of HARMS)
    if (verdicts.some(({ claim, holds }) => claim === id && holds === false))
      return { text: `${fault}: ${cause}.`, result: 'harm', phrases: { fault } };
  const damage = wipeHarm(world, replicationOf(run));
  if (damage !== undefined) return damage;
  const states = survivingStates(world);
  const keys = [...new Set(states.flatMap((state) => Object.keys(state.keys)))].sort();
  const [first] = states;
  if (first === undefined || keys[0] === undefined) return { text: 'No running replica has a write.', result: 'open' };
  const safe = 'No acknowledged write is lost.';
  const idsOf = (state: Replica): string =>
    keys
      .flatMap((key) => siblingsOf(state, key).map(({ id }) => id))
      .sort()
      .join();
  if (new Set(states.map(idsOf)).size > 1)
    return { text: 'The replicas still differ. No write was lost so far.', result: 'open', safe };
  const key = keys.find((one) => siblingsOf(first, one).length > 1) ?? keys[0];
  const siblings = siblingsOf(first, key);
  const settled = 'No write was lost';
  const kept =
    siblings.length > 1
      ? `${valuesText(siblings)} for ${key}, until a client reads and merges them`
      : `${key}=${valuesText(siblings)}, with no conflict left`;
  return {
    text: `${settled}. ${survivorsDo(world, 'keeps', 'keep')} ${kept}.`,
    result: 'fine',
    phrases: { settled },
    safe,
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), ...replicationWork(world, replicationOf(run))];
}

export function measures(world: World, { trace, verdicts }: EndedRun): readonly Measure[] {
  const contentOf = (state: Replica) =>
    Object.keys(state.keys)
      .sort()
      .map(
        (key) =>
          `${key}={${siblingsOf(state, key)
            .map(({ value }) => value)
            .sort()
            .join(', ')}}`,
      );
  const wrong = { lost: new Set<string>(), 'false-sibling': new Set<string>() };
  let history = noHistory;
  // Judging costs as much as the run, and finds nothing where the claims hold.
  const end = verdicts.some(({ holds }) => holds === false) ? trace.length : 0;
  for (let id = 0; id < end; id += 1) {
    const [next, mistakes] = judge(history, trace.seen(id));
    for (const one of mistakes) if (one.answers) wrong[one.kind].add(one.id);
    history = next;
  }
  return [
    damageCount('writes discarded by mistake', wrong.lost.size),
    damageCount('writes kept by mistake', wrong['false-sibling'].size),
    ...finalValue(survivingStates(world).map((state) => abridged(contentOf(state).join(', '), 60) || 'empty')),
  ];
}

function survivingStates(world: World): readonly Replica[] {
  return survivors(world).flatMap((id) => stateIn(replica, world, id) ?? []);
}

function siblingsOf({ keys, schemes }: Replica, key: string): readonly Version[] {
  return keys[key]?.[schemes[0]?.id ?? 'dotted']?.versions ?? [];
}
