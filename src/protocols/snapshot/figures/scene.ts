/** Each account with its balance and its part of the latest snapshot, in a frame that adds the parts up. */

import type { Card, Group, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, stateOf } from '../../toolkit.ts';
import { type Account, account, hasFinished, inTransit, type Part, partOf } from '../algorithm/account.ts';
import { dollars } from '../algorithm/messages.ts';
import { type Totals, totalsIn } from '../story/totals.ts';

export function scene(world: World, { scenario }: RunSoFar): Scene {
  const totals = totalsIn(world);
  return {
    layout: scenario.processes.length > 3 ? 'ring' : { rows: [scenario.processes] },
    groups: [{ of: scenario.processes, ...frameOf(totals) }],
    cards: cardsOf(world, ({ snapshot }) => {
      const state = stateOf(account, snapshot);
      return state === undefined ? {} : cardOf(state, totals.snapshot);
    }),
  };
}

function frameOf(totals: Totals): Omit<Group, 'of'> {
  const { snapshot, inAccounts, inChannels, money, isFinished } = totals;
  const total = inAccounts + inChannels;
  const name = snapshot === 1 ? 'snapshot' : `snapshot ${snapshot}`;
  if (snapshot === 0) return { label: `the bank has ${dollars(money)}`, tone: 'neutral' };
  if (!isFinished) return { label: `${name} so far: ${dollars(total)}`, tone: 'neutral' };
  if (total !== money) return { label: `${name}: ${dollars(total)}, not ${dollars(money)}`, tone: 'fault' };
  return { label: `${name}: ${dollars(inAccounts)} + ${dollars(inChannels)} = ${dollars(total)}`, tone: 'leading' };
}

function cardOf(state: Account, snapshot: number): Card {
  const { setup, balance } = state;
  const part = partOf(state, snapshot);
  const isDone = hasFinished(state, snapshot);
  const caught = part === undefined ? 0 : inTransit(part);
  return {
    role: part === undefined ? '' : isDone ? 'done' : 'recording',
    tone: part === undefined ? 'following' : isDone ? 'leading' : 'seeking',
    rows: [
      { label: 'balance', value: dollars(balance) },
      { label: 'recorded', cells: part ? [{ text: dollars(part.balance), color: 'blue', style: 'solid' }] : [] },
      ...channelRows(setup.incoming, part),
    ],
    note: caught > 0 ? `${dollars(caught)} was in transit` : undefined,
  };
}

/** A row for each incoming channel, or one for all where they are many. It is dashed until the marker has arrived. */
function channelRows(peers: readonly ProcessId[], part: Part | undefined): readonly Row[] {
  const rowOf = (label: string, senders: readonly ProcessId[]): Row => {
    if (part === undefined) return { label, cells: [] };
    const amount = senders.reduce((sum, from) => sum + (part.channels[from] ?? 0), 0);
    const style = senders.some((from) => part.awaited.includes(from)) ? 'dashed' : 'solid';
    return { label, cells: [{ text: dollars(amount), color: amount > 0 ? 'blue' : 'grey', style }] };
  };
  return peers.length > 2 ? [rowOf('in transit', peers)] : peers.map((from) => rowOf(`from ${from}`, [from]));
}
