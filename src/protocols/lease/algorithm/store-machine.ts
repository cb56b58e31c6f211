/** The store as a statechart: alone, where the lease is free or held and ends by itself, or as a member of a Raft group. */

import { onRaftEvents, type RaftMessage, type RaftTimer } from '../../raft/algorithm/embedded.ts';
import { assert, chart, type Reaction, type WithReading } from '../../toolkit.ts';
import { storesOf } from './cast.ts';
import { createGroup, type GroupContext, heldIn, look, openGroup, passToRaft, serve } from './group.ts';
import type { Of, StoreEvent } from './messages.ts';
import { clientsJudge } from './options.ts';
import { showRecord, swap } from './record-store.ts';
import {
  createStore,
  denyRenewal,
  expire,
  expires,
  grant,
  isOver,
  type Lease,
  mayGrant,
  mayRelease,
  mayRenew,
  release,
  renew,
  repeatOrDeny,
  type StoreContext,
  upToDate,
} from './store.ts';

/** Local µs between two looks of a group at the end of the lease. */
const LOOK = 25_000;

type Context = StoreContext | GroupContext;
type Handler<State, Event> = (context: State, event: Event) => Reaction<State>;

/** In the states of a single store the context is that of one. */
function alone(context: Context): StoreContext {
  assert(context.part === 'store', 'a member of a group is in a state of a single store');
  return context;
}

function ofStore<Event>(handle: Handler<StoreContext, Event>): Handler<Context, Event> {
  return (context, event) => handle(alone(context), event);
}

function ofGroup<Event>(handle: Handler<GroupContext, Event>): Handler<Context, Event> {
  return (context, event) => {
    assert(context.part === 'group', 'a single store is in the state of a member');
    return handle(context, event);
  };
}

/** The lease as a single store or a member of a group knows it. */
export function leaseIn(context: Context): Lease {
  return context.part === 'group' ? heldIn(context) : context;
}

export const storeMachine = chart<Context, StoreEvent | Of<'Lookup'> | RaftMessage | RaftTimer>((input) =>
  storesOf(input.processes).length > 1 ? createGroup(input) : createStore(input),
)({
  id: 'store',
  delays: { ttl: (state) => alone(state).remaining, look: () => LOOK },
  guards: {
    isHeldAtStart: (state) => alone(state).holder !== null,
    mayGrant: (state, event: Of<'Acquire'>) => {
      const [lease] = isOver(alone(state), event) ? expire(alone(state)) : [alone(state)];
      return mayGrant(lease, { client: event.from, request: event.payload.request });
    },
    mayRenew: (state, { from, payload: { token } }: Of<'Renew'>) => mayRenew(alone(state), { client: from, token }),
    mayRelease: (state, { from, payload: { token } }: Of<'Release'>) =>
      mayRelease(alone(state), { client: from, token }),
    isOver: (state, event: WithReading) => isOver(alone(state), event),
    ends: (state) => expires(alone(state)),
    clientsJudge,
    isGroup: (state) => state.part === 'group',
  },
  actions: {
    grant: ofStore(upToDate<Of<'Acquire'>>(grant)),
    repeatOrDeny: ofStore(upToDate<Of<'Acquire'>>(repeatOrDeny)),
    renew: ofStore(renew),
    denyRenewal: ofStore(upToDate<Of<'Renew'>>(denyRenewal)),
    release: ofStore(release),
    expire: ofStore<unknown>(expire),
    showRecord: ofStore(showRecord),
    swap: ofStore(swap),
    open: ofGroup<unknown>(openGroup),
    passToRaft: ofGroup(passToRaft),
    serve: ofGroup(serve),
    look: ofGroup(look),
  },
  initial: 'deciding',
  states: {
    // Where a restart finds the lease.
    deciding: {
      always: [
        { guard: 'isGroup', target: 'member', actions: 'open' },
        { guard: 'clientsJudge', target: 'record' },
        { guard: 'isHeldAtStart', target: 'held' },
        { target: 'free' },
      ],
    },
    // Raft goes on inside; outside there is a look at the clock.
    member: {
      after: { look: { target: 'member', reenter: true, actions: 'look' } },
      on: {
        ...onRaftEvents({ actions: 'passToRaft' }),
        Acquire: { actions: 'serve' },
        Renew: { actions: 'serve' },
        Release: { actions: 'serve' },
      },
    },
    record: {
      on: {
        Lookup: { actions: 'showRecord' },
        Acquire: { actions: 'swap' },
        Renew: { actions: 'swap' },
        Release: { actions: 'swap' },
      },
    },
    free: {
      on: {
        Acquire: [{ guard: 'mayGrant', target: 'held', actions: 'grant' }, { actions: 'repeatOrDeny' }],
        Renew: { actions: 'denyRenewal' },
      },
    },
    held: {
      after: { ttl: { guard: 'ends', target: 'free', actions: 'expire' } },
      on: {
        Acquire: [
          { guard: 'mayGrant', target: 'held', reenter: true, actions: 'grant' },
          { guard: 'isOver', target: 'free', actions: 'repeatOrDeny' },
          { actions: 'repeatOrDeny' },
        ],
        Renew: [
          // It may be over by the clock with the timer still to come, after a pause.
          { guard: 'isOver', target: 'free', actions: 'denyRenewal' },
          { guard: 'mayRenew', target: 'held', reenter: true, actions: 'renew' },
          { actions: 'denyRenewal' },
        ],
        Release: [
          { guard: 'isOver', target: 'free', actions: 'expire' },
          { guard: 'mayRelease', target: 'free', actions: 'release' },
        ],
      },
    },
  },
});
