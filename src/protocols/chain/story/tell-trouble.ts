/** The sentences of a chain in trouble: crashes, resends and refusals. */

import { joined } from '../../../core/base/words.ts';
import type { Decided, ProcessId, Scenario, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { isController, positionOf } from '../algorithm/configuration.ts';
import { messageOf } from '../algorithm/messages.ts';
import { hasLease, isCaughtUp } from '../algorithm/reads.ts';
import { serverIn } from '../algorithm/server.ts';
import { isCurrentEpoch, resends } from '../algorithm/updates.ts';
import { decidedChain } from './decided-chain.ts';
import { restOfChain, tellGap, tellNoLease, tellUnready } from './work.ts';

const NEEDED_FOR = {
  alone: 'The chain has no other server.',
  head: 'Only the head takes new writes.',
  middle: 'A new write must pass every server of the chain.',
  tail: 'Only the tail commits new writes.',
};

export function ofCrash(process: ProcessId, world: World, { processes, flaws }: Scenario): Telling | undefined {
  if (isController(process) && processes.filter(isController).length === 1) {
    const leases = flaws.includes('no-lease') ? '' : ' and renew the leases that reads need';
    const fault = `${process} crashes`;
    return {
      text: `${fault}. Writes do not pass through it, but only it can repair the chain${leases}.`,
      phrases: { fault },
    };
  }
  const place = positionOf(decidedChain(world), process);
  if (place === 'outside') return undefined;
  const fault = `${process}${place === 'head' || place === 'tail' ? `, the ${place},` : ''} crashes`;
  const flight = world.flights.findLast(({ from, type, loss }) => from === process && type === 'Ack' && !loss);
  const ack = flight && messageOf(flight);
  const acked = ack?.type === 'Ack' && serverIn(world, process)?.history.get(ack.payload.seq - 1);
  const underWay = acked && `Its ack of ${acked.key}=${acked.value} is already under way.`;
  return { text: joined([`${fault}.`, underWay, NEEDED_FOR[place]]), weight: 'key', phrases: { fault } };
}

export function ofSend(event: TraceEvent & { kind: 'send' }, world: () => World, past: Trace): Telling | undefined {
  const { process, to, id } = event;
  const message = messageOf(event);
  if (message?.type === 'Refused')
    return {
      text: `${process} refuses a message from ${to}: it is of an old epoch. It sends back the chain of epoch ${message.payload.epoch}.`,
      rule: isCurrentEpoch,
      title: 'An old epoch is refused',
      weight: past.word(past.cause(id)) === 'Update' ? 'turn' : 'detail',
      focus: { chain: 1 },
    };
  if (message?.type === 'Reply' && !message.payload.done)
    return {
      text: `${process} turns ${to} away: ${message.payload.configuration.epoch === 0 ? 'it knows no chain' : 'in the chain that it knows, this request belongs to another server'}.`,
      title: 'The wrong server',
      weight: 'detail',
      focus: { chain: 1 },
    };
  if (message?.type !== 'Update' || past.kind(past.cause(id)) !== 'timer') return undefined;
  const state = serverIn(world(), process);
  const gap = state && tellGap(world(), restOfChain(state));
  const fault = `no ack for ${message.payload.update.key}=${message.payload.update.value}`;
  return {
    text: joined([
      `${process} has ${fault}, so it sends it to ${to} again.`,
      gap,
      gap && 'A write must pass every server of the chain.',
    ]),
    rule: resends,
    title: 'A write must wait',
    phrases: { fault },
    focus: { chain: 0, effects: false, sends: [id] },
  };
}

/** A read that its server may not answer. */
export function ofReceive(
  event: TraceEvent & { kind: 'receive' },
  world: () => World,
  decided: Decided,
): Telling | undefined {
  const message = messageOf(event);
  if (message?.type !== 'Query' && !(message?.type === 'Request' && message.payload.op === 'read')) return undefined;
  const rule = [isCaughtUp, hasLease].find((one) => decided<unknown, boolean>(one)?.result === false);
  const state = rule && serverIn(world(), event.process);
  if (!rule || !state) return undefined;
  const reason = (rule === hasLease ? tellNoLease : tellUnready)(state, world());
  if (reason === '') return undefined;
  const text = `A read of ${message.payload.client} must wait. ${reason}`;
  return {
    text,
    rule,
    title: 'A read must wait',
    phrases: { fault: 'must wait' },
    focus: { chain: 1 },
  };
}
