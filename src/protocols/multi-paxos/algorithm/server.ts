/** A server's statechart. Timeouts choose the leader; safety does not depend on there being only one. */

import { isBelow, isSame } from '../../consensus/algorithm/ballot.ts';
import { chart, drawWithin } from '../../toolkit.ts';
import { accept, follow, mayFollow, promise, refuse } from './acceptor.ts';
import { countAccepted, countPromise, hasEnoughPromises, keepLeading, prepare, serve, takeOver } from './leader.ts';
import { handleHeartbeat, learnAll, sendChosen } from './learner.ts';
import { type Of, type ServerEvent, send } from './messages.ts';
import { create, type Next, type Server } from './state.ts';

/** The owner of the promised ballot is the best guess at the leader. */
function redirect(state: Server, { from, payload: { request } }: Of<'Request'>): Next {
  const owner = state.promised?.process ?? null;
  return [state, [send(from, 'Redirect', { request, leader: owner === state.self.id ? null : owner })]];
}

const refuseLower = { guard: 'isLower', actions: 'refuse' } as const;
const toFollower = { target: 'follower', reenter: true } as const;
/** Every role is an acceptor, and yields to a higher ballot. */
const asAcceptor = {
  Prepare: [refuseLower, { ...toFollower, actions: 'promise' }],
  Accept: [refuseLower, { ...toFollower, actions: 'accept' }],
  Heartbeat: [refuseLower, { ...toFollower, actions: 'handleHeartbeat' }],
  Refuse: { guard: 'isHigher', ...toFollower, actions: 'giveUpBallot' },
} as const;

export const server = chart<Server, ServerEvent>(create)({
  id: 'server',
  delays: {
    electionTimeout: ({ self: { id, seed, options }, promised }) =>
      drawWithin(seed, `${id}/election/${promised?.round ?? 0}`, options.electionTimeout),
    heartbeat: ({ self }) => self.options.heartbeat,
  },
  guards: {
    isLower: (state, { payload }: Of<'Prepare' | 'Accept' | 'Heartbeat'>) => !mayFollow(state, payload),
    isHigher: ({ promised }, { payload }: Of<'Refuse'>) => promised !== null && isBelow(promised, payload.ballot),
    isCurrent: (state, { payload }: Of<'Promise' | 'Accepted'>) => isSame(payload.ballot, state.promised),
    hasMajority: (state) => hasEnoughPromises(state),
  },
  actions: {
    prepare,
    promise,
    countPromise,
    takeOver,
    serve,
    accept,
    countAccepted,
    keepLeading,
    handleHeartbeat,
    sendChosen,
    redirect,
    refuse,
    giveUpBallot: (state, { payload }: Of<'Refuse'>) => [follow(state, payload.ballot), []],
    learn: learnAll,
  },
  initial: 'follower',
  on: { Chosen: { actions: 'learn' }, CatchUp: { actions: 'sendChosen' } },
  states: {
    follower: {
      after: { electionTimeout: { target: 'candidate', actions: 'prepare' } },
      on: { ...asAcceptor, Request: { actions: 'redirect' } },
    },
    candidate: {
      always: { guard: 'hasMajority', target: 'leader', actions: 'takeOver' },
      after: { electionTimeout: { target: 'candidate', reenter: true, actions: 'prepare' } },
      on: { ...asAcceptor, Promise: { guard: 'isCurrent', actions: 'countPromise' }, Request: { actions: 'redirect' } },
    },
    leader: {
      after: { heartbeat: { target: 'leader', reenter: true, actions: 'keepLeading' } },
      on: { ...asAcceptor, Accepted: { guard: 'isCurrent', actions: 'countAccepted' }, Request: { actions: 'serve' } },
    },
  },
});
