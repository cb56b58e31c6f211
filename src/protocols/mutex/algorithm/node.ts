/** The statechart that all four algorithms share: a process is idle, waits, or is inside the critical section. */
import { andThen, chart } from '../../toolkit.ts';
import { central } from './central.ts';
import { lamport } from './lamport.ts';
import { type Message, step } from './messages.ts';
import type { Options } from './options.ts';
import { ricartAgrawala } from './ricart-agrawala.ts';
import { type Algorithm, create, type Next, type Node } from './state.ts';
import { passToken, tokenRing } from './token-ring.ts';

const ALGORITHMS: Readonly<Record<Options['algorithm'], Algorithm>> = {
  central,
  'token-ring': tokenRing,
  lamport,
  'ricart-agrawala': ricartAgrawala,
};

export function algorithmOf({ options }: Node): Algorithm {
  return ALGORITHMS[options.algorithm];
}

function ask(state: Node): Next {
  const timestamp = state.clock + 1;
  const asking = { ...state, wishes: state.wishes - 1, clock: timestamp, timestamp };
  return algorithmOf(state).ask(asking, { process: state.id, timestamp });
}

function release(state: Node): Next {
  const own = { process: state.id, timestamp: state.timestamp ?? 0 };
  const left = { ...state, timestamp: null, replies: [] };
  return andThen<Node>([left, [step('exit', {})]], (next) => algorithmOf(next).release(next, own));
}

const receive = { actions: 'receive' } as const;

export const node = chart<Node, Message | { readonly type: 'ask' }>(create)({
  id: 'node',
  delays: { timeInside: ({ options }) => options.hold },
  guards: {
    wantsIn: ({ wishes }) => wishes > 0,
    hasToken: ({ hasToken }) => hasToken,
    mayEnter: (state) => algorithmOf(state).mayEnter(state),
  },
  actions: {
    ask,
    release,
    passToken,
    addWish: (state) => [{ ...state, wishes: state.wishes + 1 }, []],
    receive: (state, message: Message) => algorithmOf(state).receive(state, message),
    enter: (state) => [state, [step('enter', {})]],
  },
  initial: 'idle',
  on: {
    ask: { actions: 'addWish' },
    Acquire: receive,
    Grant: receive,
    Token: receive,
    Request: receive,
    Reply: receive,
    Release: receive,
  },
  states: {
    idle: {
      always: [
        { guard: 'wantsIn', target: 'waiting', actions: 'ask' },
        { guard: 'hasToken', actions: 'passToken' },
      ],
    },
    waiting: { always: { guard: 'mayEnter', target: 'inside', actions: 'enter' } },
    inside: { after: { timeInside: { target: 'idle', actions: 'release' } } },
  },
});
