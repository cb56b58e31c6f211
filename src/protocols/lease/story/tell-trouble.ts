/** The sentences for crashes, pauses, timeouts and the end of a lease. */

import { joined, roundedLength, secondsText } from '../../../core/base/words.ts';
import {
  type ProcessId,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  tellObstacles,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { hasJustResumed, receivedSince } from '../../common/past-events.ts';
import { resourceOf, storesOf } from '../algorithm/cast.ts';
import { stillValid } from '../algorithm/holder.ts';
import { stepsIn, writeUnderWay } from '../algorithm/messages.ts';
import { keepsHolder } from '../algorithm/store.ts';
import { storeMachine } from '../algorithm/store-machine.ts';
import { holdsLease } from './owner.ts';

export const NO_MESSAGES = { chain: 0, effects: false };

export function ofCrash(process: ProcessId, world: World, past: Trace): Telling | undefined {
  if (withStatus(world, 'crashed', [process]).length === 0) return undefined;
  const fault = `${process} crashes`;
  if (holdsLease(process, world, past))
    return {
      text: `${fault} with the lease. The store does not know.`,
      consequence: `${process} had the lease.`,
      weight: 'key',
      phrases: { fault },
    };
  const store = stateIn(storeMachine, world, process);
  if (store === undefined) return undefined;
  const stores = storesOf(past.lanes);
  const up = withStatus(world, 'up', stores).length;
  const alone =
    store.part === 'store' && !keepsHolder(store)
      ? 'It forgets what it has granted.'
      : 'While it is down, it can neither grant nor renew a lease.';
  const rest =
    store.part === 'store'
      ? alone
      : `The store has ${up} of ${stores.length} members running, which is ${2 * up > stores.length ? 'still' : 'not'} a majority.`;
  return { text: `${fault}. ${rest}`, consequence: store.part === 'store' ? undefined : rest, phrases: { fault } };
}

export function ofPause(process: ProcessId, world: World, past: Trace): Telling | undefined {
  if (!holdsLease(process, world, past)) return undefined;
  const fault = `${process} is paused`;
  return {
    text: `${fault} while it holds the lease. It cannot renew it, nor notice that time passes.`,
    phrases: { fault },
  };
}

export function ofStoreTimeout(process: ProcessId, isRenewal: boolean, world: World, { processes }: Scenario): Telling {
  const stores = storesOf(processes);
  return {
    text: joined([
      `The request of ${process} to ${isRenewal ? 'renew' : 'get'} the lease times out, so it asks again.`,
      stores.length === 1 && tellObstacles(world, process, stores),
    ]),
    title: isRenewal ? 'A renewal times out' : 'A request times out',
    weight: isRenewal && stores.length === 1 ? 'turn' : 'detail',
    focus: { chain: 0 },
  };
}

/** The timers for the store and for the resource have one name. Only the latter ends an update. */
export function ofResourceTimeout(process: ProcessId, world: World, { processes }: Scenario): Telling | undefined {
  const { snapshot, snapshotBefore, lastEvent } = world.processes.find(({ id }) => id === process) ?? {};
  const stage = JSON.stringify(snapshotBefore?.value ?? '').match(/reading|writing/)?.[0];
  if (!stage || lastEvent?.type === 'Written' || !JSON.stringify(snapshot?.value).includes('"work":"resting"'))
    return undefined;
  const isRead = stage === 'reading';
  const text = isRead
    ? `The read of ${process} times out, so it skips this update.`
    : `The write of ${process} times out. It does not know whether the write was made.`;
  return {
    text: joined([text, tellObstacles(world, process, [resourceOf(processes)])]),
    title: `A ${isRead ? 'read' : 'write'} times out`,
    focus: NO_MESSAGES,
  };
}

export function ofExpiry(store: ProcessId, client: ProcessId, ttl: number, world: World, past: Trace): Telling {
  const told = { title: 'The lease expires', weight: 'key', focus: NO_MESSAGES } as const;
  const starts = (['grant', 'renew'] as const).flatMap((name) => stepsIn(name, past, { latest: 1 }));
  const age = world.at - Math.max(0, ...starts.map(({ at }) => at));
  const hasAsked = receivedSince(past, store, 'Renew', world.at - ttl + 1).some(({ from }) => from === client);
  if (age < ttl || hasAsked || hasJustResumed(past, store)) {
    const isFast = age < ttl && world.processes.some(({ id, clock }) => id === store && clock.drift > 0);
    return {
      ...told,
      text: joined([
        `${store} ends the lease of ${client}, ${roundedLength(age)} after it was last granted or renewed.`,
        isFast && 'The store’s clock runs fast.',
      ]),
    };
  }
  return {
    ...told,
    text: `No renewal has come from ${client} for ${secondsText(ttl)}, so ${store} ends its lease.`,
    phrases: { fault: 'No renewal', now: 'ends its lease' },
    focus: { ...NO_MESSAGES, missing: { type: 'Renew', from: client, words: 'no renewal' } },
  };
}

/** Tells the end of a pause within the sentence of the same instant. */
export function afterPause(process: ProcessId, past: Trace, told: Telling): Telling {
  if (!hasJustResumed(past, process)) return told;
  return {
    ...told,
    text: `After its pause, ${told.text}`,
    covers: (fault) => fault.kind === 'pause' && fault.process === process,
  };
}

export function ofOwnExpiry(process: ProcessId, world: World): Telling {
  const write = writeUnderWay(world, process);
  if (write === undefined)
    return {
      text: `${process} sees on its own clock that its lease is over. It stops writing.`,
      title: `${process} stops`,
      rule: stillValid,
      focus: NO_MESSAGES,
    };
  const now = `its write with token ${write.token} is already under way`;
  return {
    text: `${process} notices too late that its lease is over: ${now}.`,
    title: 'A late write',
    rule: stillValid,
    weight: 'key',
    phrases: { now },
    focus: { ...NO_MESSAGES, also: [{ type: 'Write', from: process }] },
  };
}
