/** The payments of a run, and the rules that say which cuts through them the markers can make. */

import { listOf, type ProcessId, type ViolatedClaim } from '../../toolkit.ts';
import { dollars } from '../algorithm/messages.ts';

export interface Channel {
  readonly from: ProcessId;
  readonly to: ProcessId;
}

/** No two of a run have the same amount. */
export interface Transfer extends Channel {
  readonly amount: number;
}

export interface Ledger {
  readonly id: ProcessId;
  /** The amounts that it has received, and as negative numbers those that it has paid, in order. */
  readonly entries: readonly number[];
  /** The number of entries before it recorded its balance. */
  readonly cut: number | undefined;
  /** The balance that it recorded. */
  readonly recorded: number | undefined;
}

export interface Bank {
  readonly ledgers: readonly Ledger[];
  /** `queue` has the messages under way, the oldest first. */
  readonly channels: readonly (Channel & { readonly recorded: number; readonly queue: readonly string[] })[];
  /** In the order in which they were sent. */
  readonly payments: readonly Transfer[];
}

export const OPENING_BALANCE = 100;
export const INITIATOR = 'S1';

export function channelName({ from, to }: Channel): string {
  return `${from}→${to}`;
}

export function balanceAfter(entries: readonly number[]): number {
  return entries.reduce((sum, one) => sum + one, OPENING_BALANCE);
}

export function cutAfter(ledger: Ledger, cut: number): Ledger {
  return { ...ledger, cut, recorded: balanceAfter(ledger.entries.slice(0, cut)) };
}

export function isBeforeCut({ ledgers }: Bank, entry: number): boolean {
  return ledgers.some(({ entries, cut }) => entries.slice(0, cut).includes(entry));
}

export function crossingCut(bank: Bank): readonly Transfer[] {
  return bank.payments.filter(({ amount }) => isBeforeCut(bank, -amount) !== isBeforeCut(bank, amount));
}

/** Why a snapshot that only `INITIATOR` starts cannot make this cut. */
export function cutViolation(bank: Bank): ViolatedClaim | undefined {
  return receivedUnsent(bank) ?? overtaken(bank) ?? unreached(bank);
}

/** Channels that can bring each account its first marker, in order. The cut leaves no payment on them. */
export function markerTree(bank: Bank, tree: readonly Channel[] = []): readonly Channel[] {
  const reached = [INITIATOR, ...tree.map(({ to }) => to)];
  const busy = crossingCut(bank).map(channelName);
  const next = bank.channels.find(
    (one) => reached.includes(one.from) && !reached.includes(one.to) && !busy.includes(channelName(one)),
  );
  return next ? markerTree(bank, [...tree, next]) : tree;
}

/** Why the markers can make a cut that violates nothing. */
export function explainCut(bank: Bank): string {
  const route = `The first markers can come over ${listOf(markerTree(bank).map(channelName))}`;
  const late = crossingCut(bank).map(transferText);
  return late.length === 0
    ? `${route}, after every payment that was sent before the cut has arrived.`
    : `${route}, and overtake nothing there. That leaves ${listOf(late)} to be recorded in transit.`;
}

export function transferText(payment: Transfer): string {
  return `${dollars(payment.amount)} on ${channelName(payment)}`;
}

function receivedUnsent(bank: Bank): ViolatedClaim | undefined {
  const payment = crossingCut(bank).find(({ amount }) => isBeforeCut(bank, amount));
  if (payment === undefined) return undefined;
  const { from, to, amount } = payment;
  return {
    claim: 'Consistent Cut',
    because: `${to}’s balance includes the ${dollars(amount)} that ${from} paid after it recorded. But that payment travels behind ${from}’s marker, so ${to} records before it arrives.`,
  };
}

function overtaken(bank: Bank): ViolatedClaim | undefined {
  for (const first of crossingCut(bank)) {
    const second = bank.payments
      .slice(bank.payments.indexOf(first))
      .find((one) => channelName(one) === channelName(first) && isBeforeCut(bank, one.amount));
    if (second)
      return {
        claim: 'FIFO Order',
        because: `${first.to} would get the ${dollars(second.amount)} before it records, and the ${dollars(first.amount)} after. But the ${dollars(first.amount)} is ahead on ${channelName(first)}.`,
      };
  }
  return undefined;
}

function unreached(bank: Bank): ViolatedClaim | undefined {
  const tree = markerTree(bank);
  const left = bank.ledgers.map(({ id }) => id).filter((id) => id !== INITIATOR && !tree.some(({ to }) => to === id));
  if (left.length === 0) return undefined;
  const ahead = bank.channels
    .filter(({ from, to }) => left.includes(to) && !left.includes(from))
    .flatMap((channel) => crossingCut(bank).find((one) => channelName(one) === channelName(channel)) ?? [])
    .map(transferText);
  const consistent = `The cut is consistent, but it leaves ${listOf(ahead)} in transit.`;
  return left.length === 1
    ? {
        claim: 'The first marker’s channel is empty',
        because: `${consistent} ${listOf(left)} records at its first marker, so one of its incoming channels must be recorded as empty.`,
      }
    : {
        claim: 'Markers spread from the initiator',
        because: `${consistent} The first of ${listOf(left)} to record needs a marker from ${INITIATOR}, which cannot overtake a payment.`,
      };
}
