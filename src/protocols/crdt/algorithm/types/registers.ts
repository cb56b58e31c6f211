/** A last-write-wins register for each key (Shapiro et al. 2011, §3.2). */
import { type RuleChanges, rulesOver } from '../../../toolkit.ts';
import { compareStamps, compareTexts, LETTERS, type Stamp } from './ids.ts';

export type Register = Stamp & { readonly key: string; readonly value: string };
/** Sorted by key. */
export type Registers = readonly Register[];

const rule = rulesOver((rules: RuleChanges) => rules, {
  time: ['number', 'the Lamport time of the arriving write'],
  myTime: ['number', 'the Lamport time of the stored write'],
  replica: ['number', 'the replica that made the arriving write'],
  myReplica: ['number', 'the replica that made the stored write'],
});

export const laterWins = rule('later-wins', {
  says: 'A register takes the write with the higher Lamport time. The later replica wins a tie.',
  source: 'Shapiro et al. 2011, §3.2',
  facts: ['time', 'myTime', 'replica', 'myReplica'],
  is: 'time > myTime or time = myTime and replica > myReplica',
});

/** A write is a merge with one register. */
export function mergeRegisters(one: Registers, other: Registers, rules: RuleChanges): Registers {
  const byKey = new Map(one.map((register) => [register.key, register]));
  for (const arrived of other) {
    const stored = byKey.get(arrived.key);
    if (stored === undefined || replaces(arrived, stored, rules)) byKey.set(arrived.key, arrived);
  }
  return [...byKey.values()].sort((a, b) => compareTexts(a.key, b.key));
}

function replaces(arrived: Stamp, stored: Stamp, rules: RuleChanges): boolean {
  if (compareStamps(arrived, stored) === 0) return false;
  const rankOf = ({ origin }: Stamp) => LETTERS.indexOf(origin) + 1;
  return laterWins(rules, {
    time: arrived.time,
    myTime: stored.time,
    replica: rankOf(arrived),
    myReplica: rankOf(stored),
  });
}
