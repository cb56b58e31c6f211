/** The sentences of a lease whose expiry the clients judge. */

import { say } from '#say';
import { type AtArrival, type AtStep, exactLength, roundedLength, type Telling, withStatus } from '../../toolkit.ts';
import { type LeaseRecord, type LeaseStep, lastStep } from '../algorithm/messages.ts';
import { maySwap } from '../algorithm/record-store.ts';
import { nextToken } from '../algorithm/store.ts';
import { mayTakeOver } from '../algorithm/takeover.ts';
import { ttlAt } from './owner.ts';

export function ofRecord({
  who,
  payload: { holder, version },
  decided,
  world,
}: AtArrival<LeaseRecord>): Telling | undefined {
  const decision = decided(mayTakeOver);
  if (decision === undefined || holder === null) return undefined;
  const unchangedFor = Number(decision.facts.unchangedFor);
  const reading = { rule: mayTakeOver, despite: [mayTakeOver], focus: { chain: 2 } };
  if (!decision.result && unchangedFor === 0) {
    const text = say`${who} reads the lease record: ${holder} has it, at version ${version}. That version is new to ${who}, so it <now>starts to count on its own clock</now>.`;
    const weight = withStatus(world(), 'up', [holder]).length > 0 ? 'turn' : 'key';
    return { ...reading, text, title: `${who} sees version ${version}`, weight };
  }
  const ttl = Number(decision.facts.ttl);
  const ofHolder = ttlAt(world(), holder);
  const length = exactLength(ttl);
  const lasts =
    ofHolder === ttl
      ? say`a lease lasts ${length}`
      : say`it takes a lease to last ${length}, but that of ${holder} lasts ${exactLength(ofHolder)}`;
  const seen = say`By its own clock, ${who} has seen version ${version} for ${roundedLength(unchangedFor)}, and ${lasts}.`;
  if (!decision.result) return { ...reading, text: say`${seen} It waits.`, title: `${who} waits`, weight: 'detail' };
  const text = say`${seen} It <now>judges the lease expired</now>, and tries a compare-and-swap.`;
  return { ...reading, text, title: `${who} judges it expired`, weight: 'key' };
}

export function ofSwap({
  who,
  event,
  detail: { client, token },
  past,
  decided,
}: AtStep<LeaseStep>): Telling | undefined {
  const decision = decided(maySwap);
  if (decision === undefined) return undefined;
  const settled = say`${client} gets the lease, with token ${token}`;
  const isFirst = lastStep('grant', past, ({ id }) => id < event.id) === undefined;
  return {
    text: say`The lease record is still at version ${decision.facts.version}, so the compare-and-swap succeeds. <settled>${settled}</settled>.${isFirst ? say` ${who} does not time it.` : ''}`,
    plain: say`${who} overwrites the lease record. ${settled}.`,
    title: `${client} gets token ${token}`,
    rule: maySwap,
    despite: [nextToken],
    weight: 'key',
    focus: { chain: 1, settled: { type: 'Grant' } },
  };
}

export function ofFailedSwap({ detail: { client }, decided }: AtStep<LeaseStep>): Telling | undefined {
  const decision = decided(maySwap);
  if (decision?.result !== false) return undefined;
  return {
    text: say`${client} expects version ${decision.facts.expected}, but the lease record is at version ${decision.facts.version}, so <fault>the compare-and-swap fails</fault>.`,
    title: 'The swap fails',
    rule: maySwap,
    weight: 'key',
    focus: { chain: 1, fault: { type: 'Deny' } },
  };
}
