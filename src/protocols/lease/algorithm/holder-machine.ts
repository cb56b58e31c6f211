/** A holder as a statechart: waiting, asking, holding; and while holding three things at once. */
import { chart, type WithReading } from '../../../core/sim/define.ts';
import {
  ask,
  askForMore,
  createHolder,
  extend,
  giveBack,
  type HolderContext,
  heldLongEnough,
  isAnswer,
  isHint,
  isUsable,
  isValid,
  lose,
  retryDelay,
  takeHold,
  turn,
  validityDelay,
  wait,
} from './holder.ts';
import { begin, isForThis, looked, take, write } from './holder-work.ts';
import type { HolderEvent, Of } from './messages.ts';

export const holderMachine = chart<HolderContext, HolderEvent>(createHolder)({
  id: 'holder',
  delays: {
    retry: retryDelay,
    requestTimeout: (state) => state.options.requestTimeout,
    validity: validityDelay,
    renewEvery: (state) => state.options.renewEvery,
    interval: (state) => state.options.interval,
    work: (state) => state.options.work,
  },
  guards: {
    isUsable,
    isAnswer,
    isHint,
    isForThis,
    isFenced: (state, event: Of<'Value' | 'Written'>) =>
      isForThis(state, event) && !event.payload.accepted && state.options.check === 'token',
    isValid,
    mayWrite: (state, event: WithReading) => !state.options.recheck || isValid(state, event),
    heldLongEnough,
  },
  actions: {
    ask,
    takeHold,
    wait,
    turn,
    extend,
    askForMore,
    lose,
    giveBack,
    findItOver: (state) => {
      const [lost, effects] = lose(state);
      return [lost, [looked(state, false), ...effects]];
    },
    begin,
    take,
    write,
  },
  initial: 'waiting',
  states: {
    waiting: {
      after: { retry: { target: 'asking', actions: 'ask' } },
    },
    asking: {
      after: { requestTimeout: { target: 'asking', reenter: true, actions: 'ask' } },
      on: {
        Grant: { guard: 'isUsable', target: 'holding', actions: 'takeHold' },
        Deny: { guard: 'isAnswer', target: 'waiting', actions: 'wait' },
        Redirect: { guard: 'isHint', actions: 'turn' },
      },
    },
    holding: {
      type: 'parallel',
      states: {
        lease: {
          initial: 'valid',
          states: {
            valid: {
              after: {
                validity: [
                  // The timer cannot know that a time of day was set back meanwhile.
                  { guard: 'isValid', target: 'valid', reenter: true },
                  { target: '#holder.waiting', actions: 'lose' },
                ],
              },
              on: {
                Renewed: { guard: 'isUsable', target: 'valid', reenter: true, actions: 'extend' },
                Deny: { guard: 'isAnswer', target: '#holder.waiting', actions: 'wait' },
              },
            },
          },
        },
        renewal: {
          initial: 'resting',
          states: {
            resting: { after: { renewEvery: { target: 'asking', actions: 'askForMore' } } },
            asking: {
              after: { requestTimeout: { target: 'asking', reenter: true, actions: 'askForMore' } },
              on: {
                Renewed: { guard: 'isAnswer', target: 'resting' },
                Redirect: { guard: 'isHint', actions: 'turn' },
              },
            },
          },
        },
        work: {
          initial: 'resting',
          states: {
            resting: {
              after: {
                interval: [
                  { guard: 'heldLongEnough', target: '#holder.waiting', actions: 'giveBack' },
                  { guard: 'isValid', target: 'reading', actions: 'begin' },
                  { target: '#holder.waiting', actions: 'findItOver' },
                ],
              },
            },
            reading: {
              after: { requestTimeout: 'resting' },
              on: {
                Value: [
                  { guard: 'isFenced', target: '#holder.waiting', actions: 'lose' },
                  { guard: 'isForThis', target: 'working', actions: 'take' },
                ],
              },
            },
            working: {
              after: {
                work: [
                  { guard: 'mayWrite', target: 'writing', actions: 'write' },
                  { target: '#holder.waiting', actions: 'findItOver' },
                ],
              },
            },
            writing: {
              after: { requestTimeout: 'resting' },
              on: {
                Written: [
                  { guard: 'isFenced', target: '#holder.waiting', actions: 'lose' },
                  { guard: 'isForThis', target: 'resting' },
                ],
              },
            },
          },
        },
      },
    },
  },
});
