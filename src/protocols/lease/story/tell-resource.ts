/** The sentences for reads and writes that the resource accepts or refuses. */

import { roundedLength } from '../../../core/base/words.ts';
import type { AtStep, MessageQuery, Telling } from '../../../core/sim/define.ts';
import { beforeStop } from '../../common/recent-history.ts';
import { lastStep, type Served } from '../algorithm/messages.ts';
import { isCurrentToken, isCurrentVersion } from '../algorithm/resource.ts';
import { keepsToken, nextToken } from '../algorithm/store.ts';
import { currentGrant } from './owner.ts';

/** A gap between writes is told if it is so many times as long as the one before. */
const LONG_GAP = 1.5;

const CHECKS = [isCurrentToken, isCurrentVersion];
/** The rules that make the lower token the older one. */
const TOKEN_ORDER = [nextToken, keepsToken];

function withToken(type: MessageQuery['type'], token: number): MessageQuery {
  return { type, where: (payload: { readonly token: number }) => payload.token === token };
}

export function ofWrite(at: AtStep<Served & { readonly seen: number }>): Telling {
  const { who, event, past } = at;
  const { client, token, seen, version } = at.detail;
  const acceptedBefore = (end: number) => lastStep('write', past, ({ id, detail }) => id < end && detail.accepted);
  const last = acceptedBefore(event.id);
  if (seen < version) return ofLostUpdate(at, last?.detail ?? at.detail);
  const isSameLease = last?.detail.token === token;
  const before = isSameLease ? acceptedBefore(last.id) : undefined;
  const gap = event.at - (last?.at ?? 0);
  const isAfterGap = last && before?.detail.token === token && gap > LONG_GAP * (last.at - before.at);
  const earlier = beforeStop(past, client);
  const now = `${client} ${earlier ? 'wrote' : 'writes'} with token ${token}${earlier}`;
  return {
    text: `${now}, and ${who} accepts the write${isAfterGap ? `, the first for ${roundedLength(gap)}` : ''}.`,
    despite: CHECKS,
    title: earlier ? 'A delayed write' : `${client} writes${isAfterGap ? ' again' : ''}`,
    weight: isSameLease && !isAfterGap ? 'detail' : 'turn',
    phrases: { now, settled: 'accepts the write' },
    focus: { chain: 1, settled: { type: 'Written' } },
  };
}

/** The write replaces `last`, which its writer has not read. */
function ofLostUpdate({ who, scenario, detail: { client, token } }: AtStep<Served>, last: Served): Telling {
  const late = last.token < token ? last.client : client;
  const fault = `a late write from ${late}`;
  const also = [withToken('Grant', token), withToken('Grant', last.token), withToken('Write', last.token)];
  const focus = { chain: 1, effects: false, also, fault: { type: 'Write', from: late } };
  const rule = scenario.options.check === 'version' ? isCurrentVersion : isCurrentToken;
  const plain = `${client} overwrites a value that it has not read, so an update is lost.`;
  const loss = {
    title: 'An update is lost',
    plain,
    assumes: TOKEN_ORDER,
    despite: CHECKS,
    weight: 'harm',
    phrases: { fault },
    focus,
  } as const;
  if (last.token < token)
    return {
      ...loss,
      text: `${who} accepted ${fault} after ${client} had read. Now ${client} overwrites it unseen, so an update is lost.`,
    };
  const text =
    last.client !== client && token < last.token
      ? `The lease has gone to ${last.client}, but ${who} accepts ${fault}. It overwrites the write of ${last.client}, so an update is lost.`
      : `${who} accepts ${fault}. It overwrites a newer value, so an update is lost.`;
  return { ...loss, text, rule };
}

export function ofRefusal({ who, detail, past, decided }: AtStep<Served>, access: 'read' | 'write'): Telling {
  const { client, token, version } = detail;
  const byVersion = decided(isCurrentVersion)?.facts;
  const highest = (byVersion ?? decided(isCurrentToken)?.facts)?.highestToken ?? 0;
  const grant = currentGrant(past)?.detail;
  const earlier = beforeStop(past, client);
  const isOld = !earlier && token < highest && grant?.token !== token;
  const basis = byVersion
    ? `on top of version ${byVersion.versionRead}`
    : `with ${isOld ? 'its old ' : ''}token ${token}`;
  const now = `${earlier ? `sent a ${access}` : `${access}s`} ${basis}`;
  const settled = byVersion
    ? `is at version ${version} by now`
    : `has already seen ${token < highest ? `token ${highest}` : 'a later request'}`;
  const fault = `refuses the ${access}`;
  const isFromRead = !byVersion && token < highest && !lastStep('write', past, (one) => one.detail.token === highest);
  const newer = withToken(byVersion ? 'Write' : ['Write', 'Fetch'], highest);
  const also = [withToken('Grant', token), withToken('Grant', highest), newer];
  return {
    text: `${client} ${isOld && grant?.client !== client ? 'has lost the lease, but ' : ''}${now}${earlier && `${earlier}, and it arrives late`}. ${who} ${settled}${isFromRead ? ' in a read' : ''}, so it ${fault}.`,
    plain: `${who} refuses a ${access} from ${client} ${byVersion ? basis : `with token ${token}. The highest token that it has noted is ${highest}`}.`,
    assumes: TOKEN_ORDER,
    title: `The ${access} is refused`,
    rule: byVersion ? isCurrentVersion : isCurrentToken,
    weight: 'key',
    phrases: { now, settled, fault },
    focus: {
      chain: 1,
      fault: { type: ['Written', 'Value'], to: client },
      ...(token < highest && { also, settled: withToken(['Grant', 'Write', 'Fetch'], highest) }),
    },
  };
}
