/** The sentence of the moment: who gets the lease, who loses it, and who does not know. */
import { say } from '#say';
import { listOf, narration, type Occasion, stateIn, type Telling, withStatus } from '../../toolkit.ts';
import { playing, storesOf } from '../algorithm/cast.ts';
import type { messages, steps } from '../algorithm/messages.ts';
import { keepsHolder, mayRelease } from '../algorithm/store.ts';
import { storeMachine } from '../algorithm/store-machine.ts';
import { holdsLease, leasesExpire } from './owner.ts';
import { ofCheck, ofForgery, ofOwnExpiry, ofResourceTimeout, ofStoreTimeout } from './tell-holder.ts';
import { ofRefusal, ofWrite } from './tell-resource.ts';
import { NO_MESSAGES, ofDenial, ofExpiry, ofGrant, ofRenewal } from './tell-store.ts';
import { ofFailedSwap, ofRecord, ofSwap } from './tell-takeover.ts';

export const tell = narration<typeof messages, typeof steps>({
  roles: {
    leader: ({ who }) => ({
      text: say`${who} is elected leader of the store. A lease that is in its log stays with its holder.`,
      title: `${who} leads`,
      weight: 'key',
      focus: NO_MESSAGES,
    }),
    waiting: ofStart,
  },
  steps: {
    grant: (at) => ofSwap(at) ?? ofGrant(at),
    renew: ofRenewal,
    deny: (at) => ofFailedSwap(at) ?? ofDenial(at),
    release: ({ who, detail: { client } }) => ({
      text: say`${client} <now>gives the lease back</now>, so it is free again.`,
      plain: say`${who} gets a release from ${client}, and frees the lease.`,
      assumes: [mayRelease],
      title: `${client} releases`,
      focus: { chain: 1 },
    }),
    expire: ofExpiry,
    check: ofCheck,
    forge: ofForgery,
    read: (at) => (at.detail.accepted ? undefined : ofRefusal(at, 'read')),
    write: (at) => (at.detail.accepted ? ofWrite(at) : ofRefusal(at, 'write')),
  },
  arrivals: { Record: ofRecord },
  events: {
    timer: (at) => ofOwnExpiry(at) ?? ofResourceTimeout(at),
    send: ofStoreTimeout,
    crash: ofCrash,
    pause: ofPause,
  },
});

function ofStart({ event, scenario, world }: Occasion): Telling | undefined {
  if (event.at > 0) return undefined;
  const holders = playing('holder', scenario.processes);
  const who = holders.length > 4 ? say`${holders.length} clients` : listOf(holders);
  const limit = leasesExpire(world()) ? say`is a lock with a time limit` : say`never expires in this run`;
  const text = say`${who} ${holders.length === 1 ? 'wants' : 'want'} to write. A writer must hold the lease, which ${limit}.`;
  return { text, title: 'Who may write?', focus: NO_MESSAGES };
}

function ofCrash({ who, world, past, scenario, decided }: Occasion): Telling | undefined {
  if (withStatus(world(), 'crashed', [who]).length === 0) return undefined;
  const fault = say`${who} crashes`;
  if (holdsLease(who, world(), past))
    return {
      text: say`<fault>${fault}</fault> with the lease. The store does not know.`,
      consequence: say`${who} had the lease.`,
      weight: 'key',
    };
  const store = stateIn(storeMachine, world(), who);
  if (store === undefined) return undefined;
  if (decided(keepsHolder)?.departs) return { text: say`<fault>${fault}</fault>. It forgets what it has granted.` };
  if (store.part === 'store')
    return { text: say`<fault>${fault}</fault>. While it is down, it can neither grant nor renew a lease.` };
  const stores = storesOf(scenario.processes);
  const up = withStatus(world(), 'up', stores).length;
  const consequence = say`The store has ${up} of ${stores.length} members running, which is ${2 * up > stores.length ? 'still' : 'not'} a majority.`;
  return { text: say`<fault>${fault}</fault>. ${consequence}`, consequence };
}

function ofPause({ who, world, past }: Occasion): Telling | undefined {
  if (!holdsLease(who, world(), past)) return undefined;
  return {
    text: say`<fault>${who} is paused</fault> while it holds the lease. It cannot renew it, nor notice that time passes.`,
  };
}
