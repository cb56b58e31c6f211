/** A process of the group: it is a member only while a majority hears it. */
import { chart } from '../../toolkit.ts';
import type { MemberEvent, Of } from './messages.ts';
import * as rules from './state.ts';

const asksToJoin = {
  on: { HeartbeatAck: [{ guard: 'willBeHeard', target: 'member', actions: 'handleAck' }, { actions: 'handleAck' }] },
} as const;

export const member = chart<rules.MemberState, MemberEvent>(rules.create)({
  id: 'membership',
  delays: { acksExpire: rules.timeLeft },
  guards: {
    isHeard: rules.mayAct,
    willBeHeard: (state, event: Of<'HeartbeatAck'>) => rules.mayAct(rules.handleAck(state, event)[0], event),
    isDeclaredDead: (state, event: Of<'Heartbeat'>) => rules.isDeclaredDead(rules.handleHeartbeat(state, event)[0]),
  },
  actions: {
    start: rules.start,
    heartbeat: rules.heartbeat,
    handleHeartbeat: rules.handleHeartbeat,
    handleAck: rules.handleAck,
    rejoin: rules.rejoin,
    work: rules.act,
  },
  entry: 'start',
  initial: 'waiting',
  on: {
    Heartbeat: [
      { guard: 'isDeclaredDead', target: '.rejoining', actions: ['handleHeartbeat', 'rejoin'] },
      { actions: 'handleHeartbeat' },
    ],
    heartbeat: { actions: 'heartbeat' },
    interval: { actions: 'work' },
  },
  states: {
    waiting: asksToJoin,
    member: {
      after: { acksExpire: [{ guard: 'isHeard', target: 'member', reenter: true }, { target: 'waiting' }] },
      on: { HeartbeatAck: { target: 'member', reenter: true, actions: 'handleAck' } },
    },
    rejoining: asksToJoin,
  },
});
