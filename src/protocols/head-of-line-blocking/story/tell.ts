/** The sentence of the moment: which packet is missing, and who waits for it. */

import { say, type Words } from '#say';
import { isCausedByTimer } from '../../common/recent-history.ts';
import type { AtEvent, AtStep, Occasion, Telling } from '../../toolkit.ts';
import { count, listOf, narration, stateIn } from '../../toolkit.ts';
import { browser } from '../algorithm/browser.ts';
import { messageAt, type messages, type steps, VERSIONS } from '../algorithm/messages.ts';
import { heldIn, mayUse } from '../algorithm/receive-buffer.ts';
import { isLost, streamOf } from '../algorithm/server.ts';
import { versionAt } from './browser-names.ts';
import { ofMixUp, ofPreparing, ofReady } from './pipelining.ts';
import { latestPage } from './waterfall.ts';

const focus = { chain: 1, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    discover: ofRequests,
    prepare: ofPreparing,
    ready: ofReady,
    'mix-up': ofMixUp,
    hold: ofWaiting,
    deliver: ofDisorder,
    'declare-lost': ofMissed,
    duplicate: ({ who }) => ({
      title: 'A duplicate is dropped',
      text: say`${who} gets a packet that it already has, and drops the duplicate.`,
      focus,
    }),
  },
  events: {
    lost: ofLoss,
    respond: ofEnd,
    send: ({ who, event, past }) =>
      isCausedByTimer(past, event.id, 'requestTimeout')
        ? { title: 'Asked again', text: say`${who} has no acknowledgement for a request, and asks again.`, focus }
        : undefined,
  },
});

function ofLoss({ event, past }: AtEvent<'lost'>): Telling | undefined {
  if (event.reason === 'crashed' || event.reason === 'cut') return undefined;
  const send = past.cause(event.id);
  const type = messageAt(past, send)?.type;
  const what = type === 'Data' ? say`A packet` : type === 'Get' ? say`A request` : 'An ack';
  const text = say`${what} from ${past.lanes[past.from(send)]} to ${past.lanes[past.to(send)]} <fault>is lost</fault>.`;
  return { title: `${what} is lost`, text, focus };
}

function ofMissed({ who, decided }: Occasion): Telling {
  const decision = decided(isLost);
  if (decision === undefined)
    return {
      title: 'A packet times out',
      text: say`${who} has no acknowledgement for a packet, and takes it for lost.`,
      focus,
    };
  const text = say`${who} gets acknowledgements for later packets only. It takes the earlier one for lost, and queues it again.`;
  // The last decision of the step may be about another packet.
  return { title: 'Queued again', despite: [isLost], text, focus, rule: decision.result ? isLost : undefined };
}

function ofEnd({ who, event, world, past }: AtEvent<'respond'>): Telling | undefined {
  const versionOf = (id: string) => versionAt(world(), id);
  const version = VERSIONS[stateIn(browser, world(), who)?.version ?? 'http2'];
  const name = versionOf(who) === version ? version : who;
  if (past.answered(event.operation)?.status !== 'ok')
    return {
      title: `${name} gives up`,
      text: say`${version}: ${who} times out, and gives up the page.`,
      weight: 'key',
      focus,
    };
  const isDamaged = (id: string) =>
    latestPage(past, id)?.rows.some(({ packets }) => packets.some((one) => one.isWrong));
  if (isDamaged(who)) return { title: `${name} ends`, text: say`${version}: ${who} takes the page for loaded.`, focus };
  const finished = world().processes.filter(
    ({ id }) => id === who || (latestPage(past, id)?.until === event.at && !isDamaged(id)),
  );
  const versions = listOf(finished.map(({ id }) => versionOf(id)));
  return { title: `${name} ends`, text: say`${versions}: all resources are complete. The page is loaded.`, focus };
}

function ofDisorder({
  who,
  detail,
}: AtStep<Readonly<Record<'resource' | 'index' | 'expected', number>>>): Telling | undefined {
  const { resource, index, expected } = detail;
  if (index === expected) return undefined;
  const piece = say`${who} uses piece ${index + 1} of resource ${resource}`;
  const text =
    index > expected
      ? say`${piece} without waiting for piece ${expected + 1}. So it puts the resource together in the wrong order.`
      : say`${piece} after a later one, or twice.`;
  return { title: 'Out of order', despite: [mayUse], text, weight: 'harm', focus };
}

function ofRequests({ who, world }: Occasion): Telling | undefined {
  const state = stateIn(browser, world(), who);
  if (state === undefined) return undefined;
  const { version, complete, resources, connections } = state;
  const asks = (what: Words): Telling => ({
    title: 'Requests go out',
    text: say`${VERSIONS[version]}: ${who} asks for ${what}.`,
    focus,
  });
  if (complete.length === 0) return { ...asks(say`a page`), weight: 'detail' };
  if (version !== 'http1' && resources > 1)
    return asks(say`all ${count(resources, 'resource')} at once, over one connection`);
  const used = Math.min(connections, resources);
  if (state.pipelines && used < resources)
    return {
      ...asks(
        say`all ${resources} resources over ${count(used, 'connection')}, without waiting for a response. This is pipelining`,
      ),
      title: 'Requests are pipelined',
      weight: 'key',
    };
  const rest = used < resources ? say`. ${resources - used} must wait for a free connection` : '';
  return asks(say`one resource on ${used === 1 ? 'one connection' : say`each of ${used} connections`}${rest}`);
}

function ofWaiting({ who, world }: Occasion): Telling | undefined {
  const { version = 'http2', buffers = {} } = stateIn(browser, world(), who) ?? {};
  const held = Object.values(buffers).flatMap(heldIn);
  if (held.length === 0) return undefined;
  const waiting = new Set(held.map(({ resource }) => resource)).size;
  const wait = say`${count(waiting, 'resource')} ${waiting === 1 ? 'waits' : 'wait'} for a missing packet`;
  const reach =
    version === 'http2'
      ? say`${who} has ${count(held.length, 'packet')} that it can't use yet`
      : say`That blocks no other ${version === 'http3' ? 'stream' : 'connection'}`;
  const name = VERSIONS[version];
  const plain = say`${name}: ${who} holds back ${count(held.length, 'packet')} of ${count(waiting, 'resource')}.`;
  return {
    title: `${name} waits`,
    assumes: [streamOf, mayUse],
    plain,
    text: say`${versionAt(world(), who)}: ${wait}. ${reach}.`,
    weight: 'key',
    rule: mayUse,
    focus,
  };
}
