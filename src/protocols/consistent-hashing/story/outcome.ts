/** Whether every key is served with its last value, and how evenly. */

import { say, type Words } from '#say';
import type { OutcomeTelling, RunSoFar, World } from '../../toolkit.ts';
import { capitalized, count, separated, statesIn } from '../../toolkit.ts';
import type { Entry } from '../algorithm/messages.ts';
import { keysText } from '../algorithm/messages.ts';
import { FIRST_KEYS, percentOf } from '../algorithm/placement.ts';
import { server, serves } from '../algorithm/server.ts';
import { busiestShare, lostWrites, type Moved, movedByChange, needlessMoves } from './keys.ts';

export function outcome(world: World, { trace }: RunSoFar): OutcomeTelling {
  const [lost] = lostWrites(world, trace);
  if (lost !== undefined) {
    const write = { type: 'Write', where: ({ key, value }: Entry) => `${key}=${value}` === lost.write };
    return {
      result: 'allowed',
      text: say`<fault>The write ${lost.write} is lost</fault>: ${lost.owner} serves that key and does not have it.`,
      focus: { also: [write], fault: write },
    };
  }
  const served = statesIn(server, world).flatMap(({ hashes }) => hashes);
  const doubled = served.length - new Set(served).size;
  if (doubled > 0) return { result: 'allowed', text: say`${percentOf(doubled)} of all hashes have two owners.` };
  const missing = FIRST_KEYS.filter((key) =>
    statesIn(server, world).some((one) => serves(one, key) && one.entries.get(key) === undefined),
  );
  if (missing.length > 0) return { result: 'allowed', text: say`A read of ${keysText(missing)} would find nothing.` };
  const moved = tellMoved(movedByChange(trace));
  const needless = needlessMoves(trace);
  if (needless > 0) {
    return {
      result: 'allowed',
      text: say`${moved}. Hash mod n <fault>moved ${needless} of them needlessly</fault>, between servers that neither joined nor left.`,
    };
  }
  return {
    result: 'fine',
    text: say`${moved}, and <settled>nothing is lost</settled>. The busiest server has ${busiestShare(world)} of all hashes.`,
  };
}

/** More changes are told as a total. */
const MAX_NAMED = 3;

function tellMoved(changes: readonly Moved[]): Words {
  const [first, ...later] = changes.map(({ change, keys }) => ({
    name: change.replace(/^add/, 'adding').replace(/^remove/, 'removing'),
    keys,
  }));
  if (first === undefined) return say`No key has moved`;
  if (changes.length > MAX_NAMED)
    return say`${changes.length} changes of servers moved ${count(
      changes.reduce((sum, { keys }) => sum + keys, 0),
      'key',
    )}`;
  const start = say`${capitalized(first.name)} moved ${count(first.keys, 'key')}`;
  return separated([start, ...later.map(({ name, keys }) => say`${name} moved ${keys}`)], ', ');
}
