/** A process of the group: it is a member only while a majority hears it. */
import { setup } from 'xstate';
import { actions } from '../../sim/actor.ts';
import type { MemberEvent } from './messages.ts';
import type { MemberInput } from './options.ts';
import * as rules from './state.ts';

const chart = setup({
  types: {} as { context: rules.MemberState; events: MemberEvent; input: MemberInput<Partial<rules.Stable>> },
  delays: { acksExpire: ({ context, event }) => rules.timeLeft(context, event) },
  guards: {
    isHeard: ({ context, event }) => rules.mayAct(context, event),
    willBeHeard: ({ context, event }) =>
      event.type === 'HeartbeatAck' && rules.mayAct(rules.handleAck(context, event)[0], event),
    isDeclaredDead: ({ context, event }) =>
      event.type === 'Heartbeat' && rules.isDeclaredDead(rules.handleHeartbeat(context, event)[0]),
  },
  actions: actions({
    start: rules.start,
    heartbeat: rules.heartbeat,
    handleHeartbeat: rules.handleHeartbeat,
    handleAck: rules.handleAck,
    rejoin: rules.rejoin,
    work: rules.work,
  }),
});

const asksToJoin = chart.createStateConfig({
  on: { HeartbeatAck: [{ guard: 'willBeHeard', target: 'member', actions: 'handleAck' }, { actions: 'handleAck' }] },
});

export const member = chart.createMachine({
  id: 'membership',
  context: ({ input }) => rules.create(input),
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
