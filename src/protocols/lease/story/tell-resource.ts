/** The sentences for reads and writes that the resource accepts or refuses. */

import { say } from '#say';
import { beforeStop } from '../../common/recent-history.ts';
import { type AtStep, type MessageQuery, roundedLength, type Telling } from '../../toolkit.ts';
import { lastStep, losesUpdate, type Served, type WriteStep } from '../algorithm/messages.ts';
import { isCurrentToken, isCurrentVersion } from '../algorithm/resource.ts';
import { keepsToken, nextToken } from '../algorithm/store.ts';
import { currentGrant, isForged } from './owner.ts';

/** A gap between writes is told if it is so many times as long as the one before. */
const LONG_GAP = 1.5;

const CHECKS = [isCurrentToken, isCurrentVersion];
/** The rules that make the lower token the older one. */
const TOKEN_ORDER = [nextToken, keepsToken];

function withToken(type: MessageQuery['type'], token: number): MessageQuery {
  return { type, where: (payload: { readonly token: number }) => payload.token === token };
}

export function ofWrite(at: AtStep<WriteStep>): Telling {
  const { who, event, past } = at;
  const { client, token, seen, version } = at.detail;
  const acceptedBefore = (end: number) => lastStep('write', past, ({ id, detail }) => id < end && detail.accepted);
  const last = acceptedBefore(event.id);
  if (isForged(at.detail, past)) return ofForgedWrite(at);
  if (losesUpdate(at.detail)) return ofLostUpdate(at, last?.detail ?? at.detail);
  if (seen < version) return ofHarmlessWrite(at, last?.detail ?? at.detail);
  // A store that forgets, or a changed rule, can give one token to two clients.
  const isOfLease = (write: typeof last) => write?.detail.token === token && write.detail.client === client;
  const isSameLease = last !== undefined && isOfLease(last);
  const before = isSameLease ? acceptedBefore(last.id) : undefined;
  const gap = event.at - (last?.at ?? 0);
  const isAfterGap = last && before && isOfLease(before) && gap > LONG_GAP * (last.at - before.at);
  const earlier = beforeStop(past, client);
  const value = at.scenario.options.update === 'idempotent' ? say` the value ${at.detail.value}` : '';
  const now = say`${client} ${earlier ? 'wrote' : 'writes'}${value} with token ${token}${earlier}`;
  return {
    text: say`<now>${now}</now>, and ${who} <settled>accepts the write</settled>${isAfterGap ? say`, the first for ${roundedLength(gap)}` : ''}.`,
    despite: CHECKS,
    title: earlier ? 'A delayed write' : `${client} writes${isAfterGap ? ' again' : ''}`,
    weight: isSameLease && !isAfterGap ? 'detail' : 'turn',
    focus: { chain: 1, settled: { type: 'Written' } },
  };
}

function ofForgedWrite({ who, detail }: AtStep<WriteStep>): Telling {
  const loss = losesUpdate(detail) ? say` ${detail.client} overwrites a newer value, so an update is lost.` : '';
  return {
    text: say`${who} <fault>accepts the forged token ${detail.token}</fault>: fencing assumes that clients are honest.${loss}`,
    title: 'A forged token passes',
    despite: CHECKS,
    weight: 'harm',
    focus: { chain: 1, effects: false, fault: { type: 'Write', from: detail.client } },
  };
}

/** The writer has not read `last`, but sets the same value. */
function ofHarmlessWrite({ who, detail: { client, value } }: AtStep<WriteStep>, last: Served): Telling {
  const now =
    last.client === client
      ? say`Two updates of ${client} overlap`
      : say`${client} and ${last.client} both acted as holder`;
  return {
    text: say`<now>${now}</now>, and ${who} accepts both writes. Both set the value to ${value}: the update is idempotent, so <settled>no harm is done</settled>.`,
    title: 'No harm is done',
    despite: CHECKS,
    weight: 'key',
    focus: { chain: 1, effects: false, also: [withToken('Write', last.token)], settled: { type: 'Write' } },
  };
}

/** The write replaces `last`, which its writer has not read. */
function ofLostUpdate({ who, scenario, past, detail: { client, token } }: AtStep<Served>, last: Served): Telling {
  const late = last.token < token ? last.client : client;
  const fault = say`a late write from ${late}`;
  const also = [withToken('Grant', token), withToken('Grant', last.token), withToken('Write', last.token)];
  const focus = { chain: 1, effects: false, also, fault: { type: 'Write', from: late } };
  const rule = scenario.options.check === 'version' ? isCurrentVersion : isCurrentToken;
  const plain = say`${client} overwrites a value that it has not read, so an update is lost.`;
  const loss = {
    title: 'An update is lost',
    plain,
    assumes: TOKEN_ORDER,
    despite: CHECKS,
    weight: 'harm',
    focus,
  } as const;
  if (isForged(last, past)) return { ...loss, text: plain };
  if (last.token < token)
    return {
      ...loss,
      text: say`${who} accepted <fault>${fault}</fault> after ${client} had read. Now ${client} overwrites it unseen, so an update is lost.`,
    };
  const text =
    last.client !== client && token < last.token
      ? say`The lease has gone to ${last.client}, but ${who} accepts <fault>${fault}</fault>. It overwrites the write of ${last.client}, so an update is lost.`
      : say`${who} accepts <fault>${fault}</fault>. It overwrites a newer value, so an update is lost.`;
  return { ...loss, text, rule };
}

export function ofRefusal({ who, detail, past, decided }: AtStep<Served>, access: 'read' | 'write'): Telling {
  const { client, token, version } = detail;
  const byVersion = decided(isCurrentVersion)?.facts;
  const highest = (byVersion ?? decided(isCurrentToken)?.facts)?.highestToken ?? 0;
  const grant = currentGrant(past)?.detail;
  const earlier = beforeStop(past, client);
  const highestWrite = lastStep('write', past, (one) => one.detail.token === highest);
  const forged = highestWrite && isForged(highestWrite.detail, past) ? 'the forged ' : '';
  const isOld = !earlier && !isForged(detail, past) && token < highest && grant?.token !== token;
  const basis = byVersion
    ? say`on top of version ${byVersion.versionRead}`
    : say`with ${isOld ? 'its old ' : ''}token ${token}`;
  const now = say`${earlier ? say`sent a ${access}` : `${access}s`} ${basis}`;
  const settled = byVersion
    ? say`is at version ${version} by now`
    : say`has already seen ${token < highest ? say`${forged}token ${highest}` : say`a later request`}`;
  const fault = say`refuses the ${access}`;
  const isFromRead = !byVersion && token < highest && !highestWrite;
  const newer = withToken(byVersion ? 'Write' : ['Write', 'Fetch'], highest);
  const also = [withToken('Grant', token), withToken('Grant', highest), newer];
  return {
    text: say`${client} ${isOld && grant?.client !== client ? say`has lost the lease, but ` : ''}<now>${now}</now>${earlier && say`${earlier}, and it arrives late`}. ${who} <settled>${settled}</settled>${isFromRead ? say` in a read` : ''}, so it <fault>${fault}</fault>.`,
    plain: say`${who} refuses a ${access} from ${client} ${byVersion ? basis : say`with token ${token}. The highest token that it has noted is ${highest}`}.`,
    assumes: TOKEN_ORDER,
    title: `The ${access} is refused`,
    rule: byVersion ? isCurrentVersion : isCurrentToken,
    weight: 'key',
    focus: {
      chain: 1,
      fault: { type: ['Written', 'Value'], to: client },
      ...(token < highest && { also, settled: withToken(['Grant', 'Write', 'Fetch'], highest) }),
    },
  };
}
