/** The latest snapshot as an observer adds it up. The accounts themselves never collect their parts. */
import { say, type Words } from '#say';
import { statesIn, type World } from '../../toolkit.ts';
import { account, hasFinished, inTransit, openingTotal, partOf } from '../algorithm/account.ts';
import { dollars } from '../algorithm/messages.ts';

export interface Totals {
  /** 0 before the first. */
  readonly snapshot: number;
  readonly inAccounts: number;
  readonly inChannels: number;
  /** What all accounts began with. */
  readonly money: number;
  readonly isFinished: boolean;
}

export function totalsIn(world: World, number?: number): Totals {
  const accounts = statesIn(account, world);
  const snapshot = number ?? Math.max(...accounts.map(({ latest }) => latest));
  const parts = accounts.flatMap((state) => partOf(state, snapshot) ?? []);
  return {
    snapshot,
    inAccounts: parts.reduce((sum, part) => sum + part.balance, 0),
    inChannels: parts.reduce((sum, part) => sum + inTransit(part), 0),
    money: openingTotal(accounts),
    isFinished: accounts.every((state) => hasFinished(state, snapshot)),
  };
}

/** `$280 + $20 in transit = $300`, and what it should be if that differs. */
export function sumText({ inAccounts, inChannels, money }: Totals): Words {
  const total = inAccounts + inChannels;
  const accounts = dollars(inAccounts);
  return total === money
    ? say`${accounts} + <settled>${dollars(inChannels)} in transit</settled> = ${dollars(total)}`
    : say`${accounts} + ${dollars(inChannels)} in transit = <fault>${dollars(total)}, not ${dollars(money)}</fault>`;
}

export function allTotals(world: World): readonly Totals[] {
  return Array.from({ length: totalsIn(world).snapshot }, (_, index) => totalsIn(world, index + 1));
}
