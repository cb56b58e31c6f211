/** The sentence of the moment: who asks whom, what is cached, and which answer is old. */

import { say, type Words } from '#say';
import { comingMessages } from '../../common/coming-messages.ts';
import { isCausedByTimer } from '../../common/recent-history.ts';
import { tellRetry } from '../../common/retries.ts';
import type { AtEvent, AtStep, EventId, MessageQuery, Occasion, ProcessId, Telling, Trace } from '../../toolkit.ts';
import { endsOf, hasArrived, joined, narration, secondsText, whyUnanswered, withStatus } from '../../toolkit.ts';
import { addressExpires, answerIsValid, referralIsValid } from '../algorithm/cache.ts';
import { AUTHORITY, ROOT } from '../algorithm/cast.ts';
import { lastStep, type messages, payloadAt, type RecordDetail, type steps, stepsIn } from '../algorithm/messages.ts';
import { recordOf } from '../algorithm/name-server.ts';
import { repeatsQuery, replyCounts, triesAgain } from '../algorithm/resolver.ts';

/** The lookup, and a query and an answer for each of the three name servers. */
const WHOLE_WALK = 7;

type AtAnswer = AtStep<RecordDetail & { readonly client: ProcessId }>;

export const tell = narration<typeof messages, typeof steps>({
  arrivals: {
    Referral: ({ who, from, payload: { name, server } }) => ({
      text: say`${from} does not know ${fullName(name)}, but knows who is responsible. It <now>refers ${who} to ${server}</now>.`,
      title: `Ask ${server}`,
      despite: [replyCounts],
      focus: { chain: WHOLE_WALK },
    }),
  },
  steps: {
    store: ofStore,
    answer(at) {
      const { cached, name, value } = at.detail;
      if (!cached) return undefined;
      return value === recordOf(at.world(), name) ? ofCacheHit(at) : ofOldAnswer(at);
    },
    change: ({ detail: { name, value } }) => ({
      text: say`The address of ${fullName(name)} <now>changes to ${value ?? 'none'}</now>. Nobody tells the caches.`,
      title: `${name} changes`,
      focus: { chain: 1, effects: false },
    }),
    fail: ({ who, detail: { name, server } }) => ({
      text: say`<fault>No answer from ${server} comes in time</fault>, and the cache has no valid entry. ${who} cannot look up ${fullName(name)}.`,
      title: 'The lookup fails',
      despite: [triesAgain],
      assumes: [replyCounts, answerIsValid, referralIsValid],
      plain: say`${who} gives up on ${server}, so it cannot look up ${fullName(name)}.`,
      weight: 'harm',
      rule: triesAgain,
      focus: { also: [{ type: 'Query', from: who, to: server }], fault: { type: 'Result' } },
    }),
  },
  events: { lost: ofFinalLoss, send: (at) => ofRepeatedQuery(at) ?? tellRetry(at), step: tellRetry },
});

function ofStore({ who, event, past, detail }: AtStep<RecordDetail & { readonly ttl: number }>): Telling {
  const { name, value, ttl } = detail;
  const settled = say`${fullName(name)} ${value === null ? 'does not exist' : say`is ${value}`}`;
  const before = stepsIn('store', past, { process: who, latest: 2 }).at(-2);
  let how: Words = say`${who} has no valid answer, so it asks ${AUTHORITY}`;
  if (before === undefined) how = say`${who} follows the referrals down to ${AUTHORITY}`;
  else if (hasLostCache(who, past))
    how = say`${who} lost its cache in a crash, so it ${beganAtRoot(past, event.id) ? say`starts again at ${ROOT}` : say`asks ${AUTHORITY}`}`;
  else if (before.detail.name === name)
    how = say`The cached answer has expired${event.at < before.at + before.detail.ttl ? ' early' : ''}, so ${who} asks ${AUTHORITY}`;
  return {
    text: say`${how}: <settled>${settled}</settled>. It may cache that for ${secondsText(ttl)}${before ? '' : say`, the time to live (TTL)`}.`,
    title: `${name} is ${value ?? 'unknown'}`,
    assumes: [answerIsValid],
    plain: say`${who} accepts an answer of ${AUTHORITY}, and caches it: ${settled}.`,
    weight: before === undefined || hasLostCache(who, past) ? 'key' : 'turn',
    focus: { chain: WHOLE_WALK, settled: { type: ['Answer', 'Result'] } },
  };
}

/** An earlier lookup may have cached the referrals. */
function beganAtRoot(past: Trace, event: EventId): boolean {
  for (let id = event; id >= 0 && past.kind(id) !== 'invoke'; id = past.cause(id))
    if (past.lanes[past.lane(id)] === ROOT) return true;
  return false;
}

/** Whether the resolver restarted between the last two answers that it stored. */
export function hasLostCache(process: ProcessId, past: Trace): boolean {
  const [before, last] = stepsIn('store', past, { process, latest: 2 });
  if (before === undefined || last === undefined) return false;
  return past
    .landmarks(before.id, last.id)
    .some((id) => past.kind(id) === 'restart' && past.lane(id) === past.lane(last.id));
}

function ofFinalLoss({ event, world, past, departed }: Occasion): Telling | undefined {
  const send = past.cause(event.id);
  const query = send < 0 ? undefined : payloadAt('Query', past, send);
  if (query === undefined || !departed(repeatsQuery)) return undefined;
  if (comingMessages(world()).some((copy) => copy.send === send) || hasArrived(past, send)) return undefined;
  const { from, to } = endsOf(past, send);
  return {
    text: say`<fault>The query to ${to} is lost</fault>, and ${from} does not repeat it. So the lookup of ${fullName(query.name)} is stuck.`,
    title: 'The lookup is stuck',
    weight: 'harm',
  };
}

function ofRepeatedQuery(at: AtEvent<'send'>): Telling | undefined {
  const { who, past } = at;
  const { id, type, to } = at.event;
  if (type !== 'Query' || !isCausedByTimer(past, id, 'retry')) return undefined;
  const reason = whyUnanswered(at, { peers: [to] });
  return {
    ...reason,
    text: joined([say`${who} has no answer from ${to} yet, so it asks again.`, reason?.why]),
    title: `${who} asks again`,
    despite: [triesAgain],
    assumes: [replyCounts],
    plain: say`${who} has accepted no answer from ${to}, so it asks again.`,
    focus: { chain: 0 },
  };
}

function ofOldAnswer({ who, event, world, past, decided, detail: { client, name, value } }: AtAnswer): Telling {
  const record = recordOf(world(), name);
  const fault = say`<fault>sends ${client} an old answer: ${value ?? 'no such name'}</fault>`;
  const where = (payload: { readonly name: string }) => payload.name === name;
  const truth = say`<settled>${AUTHORITY} now says ${record ?? 'no such name'}</settled>`;
  const harm = (title: string, text: Words, news: MessageQuery = { type: 'Update', where }): Telling => ({
    text,
    title,
    weight: 'harm',
    rule: answerIsValid,
    despite: [answerIsValid],
    focus: { chain: 1, key: 'Result', also: [news], settled: news, fault: { type: 'Result', to: client } },
  });
  const stored = lastStep('store', past, ({ process, detail }) => process === who && where(detail));
  if (stored && event.at > stored.at + stored.detail.ttl) {
    const cause = decided(answerIsValid)?.departs === false ? say`counts it on a slow clock` : 'ignores that';
    return harm(
      'Kept beyond the TTL',
      say`${truth}. The time to live (TTL) is over, but ${who} ${cause}. It ${fault}.`,
    );
  }
  const other = lastStep('answer', past, ({ process, detail }) => process !== who && where(detail));
  if (other?.detail.value !== record)
    return harm(
      'An old answer',
      say`${truth}, but nobody tells the caches. Within the time to live (TTL), ${who} ${fault}.`,
    );
  const settled = say`${other.process} has sent ${other.detail.client} the new ${record ?? 'answer'}`;
  const text = say`Each cache expires at its own time. <settled>${settled}</settled>, but ${who} still ${fault}.`;
  return harm('Two different answers', text, { type: 'Result', to: other.detail.client, where });
}

function ofCacheHit({ who, world, detail: { client, value } }: AtAnswer): Telling {
  const settled = say`${value === null ? say`sends ${client} “no such name”` : say`answers ${client}`} from its cache`;
  const hit = {
    rule: answerIsValid,
    plain: say`${who} ${settled}.`,
    focus: { chain: 1, key: 'Result', settled: { type: 'Result' } },
  };
  if (withStatus(world(), 'crashed', [AUTHORITY]).length === 0)
    return {
      ...hit,
      text: say`${who} <settled>${settled}</settled> and asks nobody: the entry has not expired yet.`,
      title: 'From the cache',
    };
  const text = say`<fault>${AUTHORITY} is down</fault>, but ${who} <settled>${settled}</settled>. The cache hides the outage until its entry expires.`;
  return {
    ...hit,
    text,
    title: 'The cache hides an outage',
    assumes: [addressExpires],
    weight: 'key',
  };
}

function fullName(name: string): string {
  return name.includes('.') ? name : `${name}.example.com`;
}
