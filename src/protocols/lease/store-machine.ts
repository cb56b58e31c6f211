/** The store as a statechart: alone, where the lease is free or held and ends by itself, or as a member of a Raft group. */
import { setup } from 'xstate';
import { assert } from '../../base/assert.ts';
import { actions } from '../../sim/actor.ts';
import type { Outcome } from '../../sim/protocol.ts';
import type { RaftMessage, RaftTimer } from '../raft/embedded.ts';
import { storesOf } from './cast.ts';
import { createGroup, type GroupContext, look, openGroup, passToRaft, serve } from './group.ts';
import type { Acquire, From, Renew, StoreEvent } from './messages.ts';
import type { LeaseInput } from './options.ts';
import {
  createStore,
  denyRenewal,
  expire,
  grant,
  isHeldUnder,
  isOver,
  mayGrant,
  release,
  renew,
  repeatOrDeny,
  type StoreContext,
  upToDate,
} from './store.ts';

/** Local µs between two looks of a group at the end of the lease. */
const LOOK = 25_000;

type Context = StoreContext | GroupContext;
type Rule<State, Event> = (context: State, event: Event) => Outcome<State>;

const chart = setup({
  types: {} as {
    context: Context;
    events: StoreEvent | RaftMessage | RaftTimer;
    input: LeaseInput<Record<string, never>>;
  },
  delays: { ttl: ({ context }) => alone(context).remaining, look: LOOK },
  guards: {
    isHeldAtStart: ({ context }) => alone(context).holder !== null,
    mayGrant: ({ context, event }) =>
      event.type === 'Acquire' && (isOver(alone(context), event) || mayGrant(alone(context), event)),
    isHeldUnder: ({ context, event }) =>
      (event.type === 'Renew' || event.type === 'Release') &&
      !isOver(alone(context), event) &&
      isHeldUnder(alone(context), event),
    isOver: ({ context, event }) => isOver(alone(context), event),
    ends: ({ context }) => !alone(context).neverExpires,
    isGroup: ({ context }) => context.part === 'group',
  },
  actions: actions({
    grant: ofStore(upToDate<From<'Acquire', Acquire>>(grant)),
    repeatOrDeny: ofStore(upToDate<From<'Acquire', Acquire>>(repeatOrDeny)),
    renew: ofStore(renew),
    denyRenewal: ofStore(upToDate<From<'Renew', Renew>>(denyRenewal)),
    release: ofStore(release),
    expire: ofStore(expire),
    open: ofGroup(openGroup),
    passToRaft: ofGroup(passToRaft),
    serve: ofGroup(serve),
    look: ofGroup(look),
  }),
});

/** In the states of a single store the context is that of one. */
function alone(context: Context): StoreContext {
  assert(context.part === 'store', 'a member of a group is in a state of a single store');
  return context;
}

function ofStore<Event>(rule: Rule<StoreContext, Event>): Rule<Context, Event> {
  return (context, event) => rule(alone(context), event);
}

function ofGroup<Event>(rule: Rule<GroupContext, Event>): Rule<Context, Event> {
  return (context, event) => {
    assert(context.part === 'group', 'a single store is in the state of a member');
    return rule(context, event);
  };
}

export const storeMachine = chart.createMachine({
  id: 'store',
  context: ({ input }) => (storesOf(input.processes).length > 1 ? createGroup(input) : createStore(input)),
  initial: 'deciding',
  states: {
    // Where a restart finds the lease.
    deciding: {
      always: [
        { guard: 'isGroup', target: 'member', actions: 'open' },
        { guard: 'isHeldAtStart', target: 'held' },
        { target: 'free' },
      ],
    },
    // Raft goes on inside; outside there is a look at the clock.
    member: {
      after: { look: { target: 'member', reenter: true, actions: 'look' } },
      on: {
        electionTimeout: { actions: 'passToRaft' },
        heartbeat: { actions: 'passToRaft' },
        AppendEntries: { actions: 'passToRaft' },
        AppendEntriesReply: { actions: 'passToRaft' },
        RequestVote: { actions: 'passToRaft' },
        RequestVoteReply: { actions: 'passToRaft' },
        Acquire: { actions: 'serve' },
        Renew: { actions: 'serve' },
        Release: { actions: 'serve' },
      },
    },
    free: {
      on: {
        Acquire: { target: 'held', actions: 'grant' },
        Renew: { actions: 'denyRenewal' },
      },
    },
    held: {
      after: { ttl: { guard: 'ends', target: 'free', actions: 'expire' } },
      on: {
        Acquire: [{ guard: 'mayGrant', target: 'held', reenter: true, actions: 'grant' }, { actions: 'repeatOrDeny' }],
        Renew: [
          { guard: 'isHeldUnder', target: 'held', reenter: true, actions: 'renew' },
          // It may be over by the clock with the timer still to come, after a pause.
          { guard: 'isOver', target: 'free', actions: 'denyRenewal' },
          { actions: 'denyRenewal' },
        ],
        Release: [
          { guard: 'isHeldUnder', target: 'free', actions: 'release' },
          { guard: 'isOver', target: 'free', actions: 'expire' },
        ],
      },
    },
  },
});
