/** The sentences for reads and writes that the resource accepts or refuses. */

import { roundedLength } from '../../../core/base/words.ts';
import type { MessageQuery, StepsOf, Telling, Trace } from '../../../core/sim/define.ts';
import type { Decided } from '../../../core/sim/protocol/telling.ts';
import { beforeStop } from '../../common/past-events.ts';
import { type steps, stepsIn } from '../algorithm/messages.ts';
import { isCurrentToken, isCurrentVersion } from '../algorithm/resource.ts';
import { currentGrant } from './owner.ts';

type Access = Extract<StepsOf<typeof steps>, { name: 'read' | 'write' }>;

/** A gap between writes is told if it is so many times as long as the one before. */
const LONG_GAP = 1.5;

function withToken(type: MessageQuery['type'], token: number): MessageQuery {
  return { type, where: (payload: { readonly token: number }) => payload.token === token };
}

export function ofAccepted({ name, at, process, detail }: Access, past: Trace): Telling | undefined {
  if (name === 'read') return undefined;
  const { client, token, seen, version } = detail;
  const [previous, before] = stepsIn('write', past, { latest: 20 })
    .slice(0, -1)
    .filter((one) => one.detail.accepted)
    .reverse();
  const last = previous?.detail;
  if (seen >= version) {
    const gap = at - (previous?.at ?? at);
    const isAfterGap =
      last?.token === token && before?.detail.token === token && gap > LONG_GAP * (at - gap - before.at);
    const earlier = beforeStop(past, client);
    const now = `${client} ${earlier ? 'wrote' : 'writes'} with token ${token}${earlier}`;
    return {
      text: `${now}, and ${process} accepts the write${isAfterGap ? `, the first for ${roundedLength(gap)}` : ''}.`,
      title: earlier ? 'A delayed write' : `${client} writes${isAfterGap ? ' again' : ''}`,
      weight: last?.token === token && !isAfterGap ? 'detail' : 'turn',
      phrases: { now, settled: 'accepts the write' },
      focus: { chain: 1, settled: { type: 'Written' } },
    };
  }
  const newer = last === undefined ? [] : [withToken('Grant', last.token), withToken('Write', last.token)];
  const writer = last?.client ?? client;
  const isOvertaken = last !== undefined && last.token < token;
  const fault = `a late write from ${isOvertaken ? writer : client}`;
  const hasLost = writer !== client && token < (last?.token ?? 0);
  return {
    text: isOvertaken
      ? `${process} accepted ${fault} after ${client} had read. Now ${client} overwrites it unseen, so an update is lost.`
      : hasLost
        ? `The lease has gone to ${writer}, but ${process} accepts ${fault}. It overwrites the write of ${writer}, so an update is lost.`
        : `${process} accepts ${fault}. It overwrites a newer value, so an update is lost.`,
    title: 'An update is lost',
    weight: 'harm',
    phrases: { fault },
    focus: {
      chain: 1,
      effects: false,
      also: [withToken('Grant', token), ...newer],
      fault: { type: 'Write', from: isOvertaken ? writer : client },
    },
  };
}

export function ofRefusal({ name, process, detail }: Access, decided: Decided, past: Trace): Telling {
  const { client, token, version } = detail;
  const byToken = decided(isCurrentToken);
  const highest = byToken?.facts.highestToken ?? decided(isCurrentVersion)?.facts.highestToken ?? 0;
  const grant = currentGrant(past)?.detail;
  const earlier = beforeStop(past, client);
  const isOld = !earlier && token < highest && grant?.token !== token;
  const byVersion = name === 'write' && byToken === undefined;
  const verb = earlier ? `sent a ${name}` : `${name}s`;
  const now = byVersion
    ? `${verb} on top of version ${detail.seen}`
    : `${verb} with ${isOld ? 'its old ' : ''}token ${token}`;
  const settled = byVersion
    ? `is at version ${version} by now`
    : `has already seen ${token < highest ? `token ${highest}` : 'a later request'}`;
  const fault = `refuses the ${name}`;
  const [write] = stepsIn('write', past, { latest: 20 }).filter((one) => one.detail.token === highest);
  const where = !byVersion && token < highest && write === undefined ? ' in a read' : '';
  const newer = [
    withToken('Grant', token),
    withToken('Grant', highest),
    withToken(byVersion ? 'Write' : ['Write', 'Fetch'], highest),
  ];
  return {
    text: `${client} ${isOld && grant?.client !== client ? 'has lost the lease, but ' : ''}${now}${earlier && `${earlier}, and it arrives late`}. ${process} ${settled}${where}, so it ${fault}.`,
    title: `The ${name} is refused`,
    rule: byVersion ? isCurrentVersion : isCurrentToken,
    weight: 'key',
    phrases: { now, settled, fault },
    focus: {
      chain: 1,
      fault: { type: ['Written', 'Value'], to: client },
      ...(token < highest && { also: newer, settled: withToken(['Grant', 'Write', 'Fetch'], highest) }),
    },
  };
}
