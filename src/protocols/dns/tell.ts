/** The sentence of the moment: who asks whom, what is cached, and which answer is old. */

import { joined, secondsText } from '../../core/base/words.ts';
import {
  type ProcessId,
  type Scenario,
  type StepsOf,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../core/sim/define.ts';
import { triggerOf } from '../common/past-events.ts';

import { tellRetry } from '../common/retries.ts';

import { AUTHORITY } from './cast.ts';
import { messageOf, stepOf, type steps, stepsIn } from './messages.ts';
import { nameServer } from './name-server.ts';

/** The lookup, and a query and an answer for each of the three name servers. */
const WHOLE_WALK = 7;

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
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
    case 'store': {
      const { name, value, ttl } = step.detail;
      const settled = `${fullName(name)} ${value === null ? 'does not exist' : `is ${value}`}`;
      if (value !== recordOf(world(), name)) return ofOvertaken(step.process, name, value);
      const before = stepsIn('store', past, { process: step.process, latest: 2 }).at(-2);
      const isFirst = before === undefined;
      const hasRestarted =
        !isFirst &&
        past.landmarks(before.id).some((id) => past.kind(id) === 'restart' && past.lane(id) === past.lane(before.id));
      const reason = hasRestarted ? 'lost its cache in the crash' : 'has no valid answer';
      const how = isFirst ? 'follows the referrals down to' : `${reason}, so it asks`;
      return {
        text: `${step.process} ${how} ${AUTHORITY}: ${settled}. It may cache that for ${secondsText(ttl)}${isFirst ? ' (the TTL)' : ''}.`,
        title: `${name} is ${value ?? 'unknown'}`,
        weight: isFirst || past.next('restart', 0) < past.length ? 'key' : 'turn',
        phrases: { settled },
        focus: { chain: WHOLE_WALK, settled: { type: ['Answer', 'Result'] } },
      };
    }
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
      return step.detail.cached ? ofCachedAnswer(step, world()) : undefined;
    default:
      return undefined;
  }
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
  { process, detail: { client, name, value } }: Extract<StepsOf<typeof steps>, { name: 'answer' }>,
  world: World,
): Telling {
  const now = recordOf(world, name);
  if (now === value) {
    const settled = `answers ${client} from its cache`;
    return {
      text: `${process} ${settled} and asks nobody.`,
      title: 'From the cache',
      phrases: { settled },
      focus: { chain: 1, key: 'Result', settled: { type: 'Result' } },
    };
  }
  const [fault, settled] = [
    `an old answer from its cache: ${value ?? 'no such name'}`,
    `says ${now ?? 'no such name'}`,
  ];
  return {
    text: `${process} sends ${client} ${fault}. By now ${AUTHORITY} ${settled}.`,
    title: 'An old answer',
    weight: 'harm',
    phrases: { fault, settled },
    focus: { chain: 1, key: 'Result', fault: { type: 'Result' } },
  };
}

function fullName(name: string): string {
  return name.includes('.') ? name : `${name}.example.com`;
}

/** What the authority says now; null: there is no such name. */
export function recordOf(world: World, name: string): string | null {
  const states = statesIn(nameServer, world);
  return states.map(({ records }) => records.get(name)?.value).find((value) => value != null) ?? null;
}
