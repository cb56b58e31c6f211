/** What a scenario can choose: mining power, and the patience of shop and attacker. */
import type { OptionsOf, ProcessId, ProcessInput, Result } from '../../toolkit.ts';
import { abridged, count, defineOptions, fail, MS, ok } from '../../toolkit.ts';
import { isMiner } from './cast.ts';

export const options = defineOptions({
  shares: {
    kind: 'text',
    title: 'Shares of mining power',
    hint: 'Percentages in the order of the miners, such as 50,30,20. Miners without a number share the rest equally.',
    fallback: 'equal',
    parse: parseShares,
    isList: true,
  },
  blockInterval: {
    title: 'Block interval',
    hint: 'The average time in which all miners together find one block.',
    fallback: 1000 * MS,
    min: 50 * MS,
  },
  mining: {
    title: 'Mining',
    hint: 'Whether miners find blocks by chance, or only when you tell them to.',
    fallback: 'random',
    choices: ['random', 'manual'],
  },
  confirmations: {
    kind: 'integer',
    title: 'Confirmations',
    hint: 'How many blocks the shop waits for before it delivers. The block with the payment is the first. With 0, the shop delivers as soon as it sees the payment.',
    fallback: 1,
    min: 0,
    max: 100,
  },
  giveUpBehind: {
    kind: 'integer',
    title: 'Attacker gives up',
    hint: 'An attacker gives up when its secret chain is this many blocks behind.',
    fallback: 6,
    min: 1,
    max: 100,
  },
});

export type NodeInput = ProcessInput<OptionsOf<typeof options>>;

/** Each miner's share in percent, in the order of the miners. */
export function parseShares(text: string, processes: readonly ProcessId[]): Result<readonly number[], string> {
  const miners = processes.filter(isMiner).length;
  const words = text === 'equal' ? [] : text.split(/[\s,%/:]+/).filter(Boolean);
  const odd = words.find((word) => !/^\d{1,3}$/.test(word));
  if (odd !== undefined) return fail(`"${abridged(odd, 20)}" is not a whole percentage. Write shares such as 50,30,20`);
  const given = words.map(Number);
  const others = miners - given.length;
  if (others < 0) return fail(`there are ${given.length} shares, but only ${count(miners, 'miner')}`);
  const sum = given.reduce((total, share) => total + share, 0);
  if (sum > 100 || (others === 0 && sum < 100)) return fail(`the shares add up to ${sum} %, not 100 %`);
  return ok([...given, ...Array.from({ length: others }, () => (100 - sum) / others)]);
}
