/** The sentence of the moment: who asks whom, what is cached, and which answer is old. */

import { joined, secondsText } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  type ProcessId,
  type Scenario,
  type StepsOf,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { endsOf, hasArrived } from '../../../story/find-messages.ts';
import { triggerOf } from '../../common/past-events.ts';

import { tellRetry } from '../../common/retries.ts';

import { AUTHORITY, ROOT } from '../algorithm/cast.ts';
import { messageOf, payloadAt, stepOf, type steps, stepsIn } from '../algorithm/messages.ts';
import { nameServer } from '../algorithm/name-server.ts';
import { resolver } from '../algorithm/resolver.ts';

/** The lookup, and a query and an answer for each of the three name servers. */
const WHOLE_WALK = 7;
/** How many answers a sentence looks back. */
const RECENT = 16;

export function tell(event: TraceEvent, world: () => World, { flaws }: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'lost') return flaws.includes('ask-once') ? ofFinalLoss(event, world(), past) : undefined;
  if (event.kind === 'send') return ofRetry(event, world, past) ?? tellRetry(event, world, past);
  if (event.kind === 'receive') {
    const message = messageOf(event);
    if (message?.type !== 'Referral') return undefined;
    const now = `refers ${event.process} to ${message.payload.server}`;
    return {
      text: `${event.from} does not know ${fullName(message.payload.name)}, but knows who is responsible. It ${now}.`,
      title: `Ask ${message.payload.server}`,
      phrases: { now },
      focus: { chain: WHOLE_WALK },
    };
  }
  const step = stepOf(event);
  if (step === undefined) return tellRetry(event, world, past);
  switch (step.name) {
    case 'store':
      return ofStore(step, world(), past);
    case 'change': {
      const now = `changes to ${step.detail.value ?? 'none'}`;
      return {
        text: `The address of ${fullName(step.detail.name)} ${now}. Nobody tells the caches.`,
        title: `${step.detail.name} changes`,
        phrases: { now },
        focus: { chain: 1, effects: false },
      };
    }
    case 'fail': {
      const { server, name } = step.detail;
      const fault = `No answer from ${server} comes in time`;
      return {
        text: `${fault}, and the cache has no valid entry. ${step.process} cannot look up ${fullName(name)}.`,
        title: 'The lookup fails',
        weight: 'harm',
        phrases: { fault },
        focus: { also: [{ type: 'Query', from: step.process, to: server }], fault: { type: 'Result' } },
      };
    }
    case 'answer':
      return step.detail.cached ? ofCachedAnswer(step, world(), past) : undefined;
    default:
      return undefined;
  }
}

function ofStore(
  { process, at, detail: { name, value, ttl } }: Extract<StepsOf<typeof steps>, { name: 'store' }>,
  world: World,
  past: Trace,
): Telling {
  if (value !== recordOf(world, name)) return ofOvertaken(process, name, value);
  const settled = `${fullName(name)} ${value === null ? 'does not exist' : `is ${value}`}`;
  const before = stepsIn('store', past, { process, latest: 2 }).at(-2);
  let how = `${process} has no valid answer, so it asks ${AUTHORITY}`;
  if (before === undefined) how = `${process} follows the referrals down to ${AUTHORITY}`;
  else if (hasLostCache(process, past)) how = `${process} lost its cache in a crash, so it starts again at ${ROOT}`;
  else if (before.detail.name === name)
    how = `The cached answer has expired${at < before.at + before.detail.ttl ? ' early' : ''}, so ${process} asks ${AUTHORITY}`;
  return {
    text: `${how}: ${settled}. It may cache that for ${secondsText(ttl)}${before ? '' : ', the time to live (TTL)'}.`,
    title: `${name} is ${value ?? 'unknown'}`,
    weight: before === undefined || hasLostCache(process, past) ? 'key' : 'turn',
    phrases: { settled },
    focus: { chain: WHOLE_WALK, settled: { type: ['Answer', 'Result'] } },
  };
}

/** Whether the resolver restarted between the last two answers that it stored. */
export function hasLostCache(process: ProcessId, past: Trace): boolean {
  const [before, last] = stepsIn('store', past, { process, latest: 2 });
  if (before === undefined || last === undefined) return false;
  return past
    .landmarks(before.id, last.id)
    .some((id) => past.kind(id) === 'restart' && past.lane(id) === past.lane(last.id));
}

function ofFinalLoss({ id }: TraceEvent, world: World, past: Trace): Telling | undefined {
  const send = past.cause(id);
  const query = send < 0 ? undefined : payloadAt('Query', past, send);
  if (query === undefined || world.flights.some((copy) => copy.send === send) || hasArrived(past, send))
    return undefined;
  const { from, to } = endsOf(past, send);
  const fault = `The query to ${to} is lost`;
  return {
    text: `${fault}, and ${from} does not repeat it. So the lookup of ${fullName(query.name)} is stuck.`,
    title: 'The lookup is stuck',
    weight: 'harm',
    phrases: { fault },
  };
}

function ofRetry(
  { id, type, process, to }: TraceEvent & { readonly kind: 'send' },
  world: () => World,
  past: Trace,
): Telling | undefined {
  if (type !== 'Query' || triggerOf(past, id)?.kind !== 'timer') return undefined;
  return {
    text: joined([`${process} has no answer from ${to} yet, so it asks again.`, tellObstacles(world(), process, [to])]),
    title: `${process} asks again`,
    focus: { chain: 0 },
  };
}

function ofOvertaken(process: ProcessId, name: string, value: string | null): Telling {
  const fault = `caches the old one: ${value ?? 'no such name'}`;
  return {
    text: `The record of ${fullName(name)} changed while the answer was under way. ${process} ${fault}.`,
    title: 'Old on arrival',
    weight: 'harm',
    phrases: { fault },
    focus: { chain: 1 },
  };
}

function ofCachedAnswer(
  { process, at, detail: { client, name, value } }: Extract<StepsOf<typeof steps>, { name: 'answer' }>,
  world: World,
  past: Trace,
): Telling {
  const now = recordOf(world, name);
  if (now === value) return ofCacheHit(process, client, world);
  const fault = `sends ${client} an old answer: ${value ?? 'no such name'}`;
  const where = (payload: { readonly name: string }) => payload.name === name;
  const told = (text: string, title: string, settled: string, news: MessageQuery): Telling => ({
    text,
    title,
    weight: 'harm',
    phrases: { fault, settled },
    focus: { chain: 1, key: 'Result', also: [news], settled: news, fault: { type: 'Result', to: client } },
  });
  const truth = `${AUTHORITY} now says ${now ?? 'no such name'}`;
  const update = { type: 'Update', where };
  const stored = stepsIn('store', past, { process, latest: RECENT }).findLast(({ detail }) => where(detail));
  if (stored && at > stored.at + stored.detail.ttl) {
    const isForEver = stateIn(resolver, world, process)?.cache.answers.get(name)?.until === Infinity;
    const cause = isForEver ? `${process} ignores that` : `${process} counts it on a slow clock`;
    const text = `${truth}. The time to live (TTL) is over, but ${cause}. It ${fault}.`;
    return told(text, 'Kept beyond the TTL', truth, update);
  }
  const other = stepsIn('answer', past, { latest: RECENT }).findLast(
    (one) => one.process !== process && where(one.detail),
  );
  if (other?.detail.value === now) {
    const settled = `${other.process} has sent ${other.detail.client} the new ${now ?? 'answer'}`;
    const text = `Each cache expires at its own time. ${settled}, but ${process} still ${fault}.`;
    return told(text, 'Two different answers', settled, { type: 'Result', to: other.detail.client, where });
  }
  return told(
    `${truth}, but nobody tells the caches. Within the time to live (TTL), ${process} ${fault}.`,
    'An old answer',
    truth,
    update,
  );
}

function ofCacheHit(process: ProcessId, client: ProcessId, world: World): Telling {
  const settled = `answers ${client} from its cache`;
  const focus = { chain: 1, key: 'Result', settled: { type: 'Result' } };
  if (withStatus(world, 'crashed', [AUTHORITY]).length === 0)
    return { text: `${process} ${settled} and asks nobody.`, title: 'From the cache', phrases: { settled }, focus };
  const fault = `${AUTHORITY} is down`;
  const text = `${fault}, but ${process} ${settled}. The cache hides the outage until its entry expires.`;
  return { text, title: 'The cache hides an outage', weight: 'key', phrases: { settled, fault }, focus };
}

function fullName(name: string): string {
  return name.includes('.') ? name : `${name}.example.com`;
}

/** What the authority says now; null: there is no such name. */
export function recordOf(world: World, name: string): string | null {
  const states = statesIn(nameServer, world);
  return states.map(({ records }) => records.get(name)?.value).find((value) => value != null) ?? null;
}
