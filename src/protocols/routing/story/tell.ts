/** The sentences above the figure. */
import { say } from '#say';
import { type AtStep, listOf, narration, type Telling, whySilent } from '../../toolkit.ts';
import {
  type Delivery,
  type Discard,
  lastReceived,
  type messages,
  type Numbered,
  pathText,
  type Rejection,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { mayForward } from '../algorithm/router.ts';
import { acceptsPath } from '../algorithm/table.ts';
import { tellRoute } from './tell-route.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    route: tellRoute,
    reject: ofRejection,
    arrive: ofArrival,
    loop: ofLoop,
    discard: ofDiscard,
    forget: (at) => ({
      text: say`${at.who} times out waiting for ${at.detail.neighbor}, and forgets that neighbor’s offer.`,
      title: `${at.who} times out`,
      ...whySilent(at, [at.detail.neighbor], 'message'),
    }),
  },
});

/** Each periodic update is rejected again, so only a new path is told. */
function ofRejection({ who, detail: { neighbor, path }, past }: AtStep<Rejection>): Telling | undefined {
  if (!lastReceived('Update', past)?.payload.isNew) return undefined;
  return {
    text: say`${neighbor} announces the path ${pathText(path)}. ${who} finds itself on that path, and rejects it.`,
    title: `${who} rejects a path`,
    why: 'It is on that path itself.',
    rule: acceptsPath,
    focus: { chain: 1 },
  };
}

function ofArrival({ who, detail: { packet, visited }, past }: AtStep<Delivery>): Telling {
  const before = stepsIn('arrive', past, { latest: 2 }).at(-2)?.detail;
  const isRoutine = before?.packet === packet - 1 && before.visited.join() === visited.join();
  const lookups =
    visited.length > 1 ? say`each looked up the next hop in their tables` : say`looked up the next hop in its table`;
  return {
    text: say`Packet ${packet} reaches ${who}. ${listOf(visited)} ${lookups}.`,
    title: `Packet ${packet} arrives`,
    weight: isRoutine ? 'detail' : 'key',
    focus: { chain: visited.length },
  };
}

function ofLoop({ who, detail: { packet }, past }: AtStep<Numbered>): Telling {
  const before = stepsIn('loop', past, { latest: 2 }).at(-2)?.detail;
  return {
    text: say`Packet ${packet} comes back to ${who}, which has already forwarded it. It has gone round a <fault>routing loop</fault>.`,
    title: 'A packet loops',
    weight: before === undefined || before.packet < packet - 1 ? 'harm' : 'detail',
    focus: { effects: false },
  };
}

function ofDiscard({ who, detail: { packet, reason } }: AtStep<Discard>): Telling {
  if (reason === 'no-route')
    return { text: say`${who} has no route, so it drops packet ${packet}.`, title: 'A packet is dropped' };
  return {
    text: say`Packet ${packet} has used up its time to live (TTL), so ${who} drops it.`,
    title: 'A packet expires',
    rule: mayForward,
    focus: { chain: 2 },
  };
}
