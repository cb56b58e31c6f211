/**
 * One end of a connection: the states of RFC 9293, figure 5. A segment is handled once; what it has changed, such as a FIN
 * that is acknowledged now, then leads to the next state.
 */
import { type Action, action, chart, clamp } from '../../toolkit.ts';
import { passBottleneck } from './bottleneck.ts';
import {
  acceptSyn,
  answersSyn,
  completeHandshake,
  crossSyn,
  drop,
  handleSegment,
  isDropped,
  reject,
  resets,
} from './handle-segment.ts';
import {
  abort,
  askToClose,
  close,
  finish,
  isLastProbe,
  isLastTry,
  isListener,
  open,
  opensAgain,
  quietTime,
  timeOut,
  timeWait,
} from './lifecycle.ts';
import { type SegmentEvent, type SegmentKind, step, type TcpEvent } from './messages.ts';
import { read } from './receiving.ts';
import { probe } from './sending.ts';
import {
  createContext,
  inTurn,
  isFinAcknowledged,
  isFinReceived,
  isSynAcknowledged,
  type Next,
  STATES,
  type StateName,
  type TcpContext,
} from './state.ts';

/** An hour, in µs. Only a changed rule asks for a longer wait. */
const MAX_WAIT = 3_600_000_000;

type Handler = (context: TcpContext, event: SegmentEvent) => Next;

/** What a state does with a segment that has come through the narrowest link. */
function onSegment(handle: Handler): Handler {
  return (context, event) => handle(passBottleneck(context, event.payload, event.reading.monotonic) ?? context, event);
}

const GUARDS = {
  opens: opensAgain,
  listens: (context: TcpContext) => !context.opens && context.peer !== undefined,
  isDropped,
  answersSyn,
  resets,
  resetsListener: (context: TcpContext, event: SegmentEvent) => isListener(context) && resets(context, event),
  lastTry: isLastTry,
  lastProbe: isLastProbe,
  lastTryOfListener: (context: TcpContext) => isListener(context) && isLastTry(context),
  synAcknowledged: isSynAcknowledged,
  finReceived: isFinReceived,
  finAcknowledged: isFinAcknowledged,
};

const ACTIONS = {
  open,
  wake: (context: TcpContext): Next => [{ ...context, quiet: false }, []],
  drop,
  reject: onSegment(reject),
  acceptSyn: onSegment(acceptSyn),
  completeHandshake: onSegment(completeHandshake),
  crossSyn: onSegment(crossSyn),
  handleSegment: onSegment(handleSegment),
  timeOut,
  probe,
  read: (context: TcpContext): Next => inTurn(context, read, askToClose),
  close,
  finish,
  abortUnanswered: abort('no answer'),
  abortReset: abort('reset'),
  abortRefused: abort('refused'),
};

interface Way {
  readonly guard?: keyof typeof GUARDS;
  readonly target?: StateName;
  readonly reenter?: true;
  readonly actions?: keyof typeof ACTIONS;
}

/** What a state does with each kind of segment, the first way whose guard holds; `others`: with kinds not named. */
function segments(others: Way, ways: Partial<Record<SegmentKind, readonly Way[]>> = {}) {
  const of = (kind: SegmentKind): readonly Way[] => [
    { guard: 'isDropped', actions: 'drop' },
    ...(ways[kind] ?? []),
    others,
  ];
  return {
    SYN: of('SYN'),
    'SYN-ACK': of('SYN-ACK'),
    Data: of('Data'),
    ACK: of('ACK'),
    FIN: of('FIN'),
    RST: of('RST'),
  };
}

/** The step `state`, by the name that RFC 9293 gives it. An end that has had no connection yet says nothing. */
function tell(state: StateName): Action<TcpContext> {
  return action((context: TcpContext): Next => {
    const isNew = state === 'closed' && context.connection === 0;
    return [context, isNew ? [] : [step('state', { state: STATES[state] })]];
  });
}

const retransmit = [
  { guard: 'lastTry', target: 'closed', actions: 'abortUnanswered' },
  { actions: 'timeOut' },
] as const;
const reset: Way = { guard: 'resets', target: 'closed', actions: 'abortReset' };
/** While a connection exists. */
const connected = {
  retransmit,
  persist: [{ guard: 'lastProbe', target: 'closed', actions: 'abortUnanswered' }, { actions: 'probe' }],
  read: { actions: 'read' },
  ...segments({ actions: 'handleSegment' }, { RST: [reset] }),
} as const;

export const tcpProcess = chart<TcpContext, TcpEvent>(createContext)({
  id: 'tcp',
  delays: {
    pause: (end) => (end.quiet ? clamp(quietTime(end), 0, MAX_WAIT) : end.opens ? end.settings.idle : 0),
    timeWait: (end) => clamp(timeWait(end), 0, MAX_WAIT),
  },
  guards: GUARDS,
  actions: ACTIONS,
  initial: 'closed',
  states: {
    closed: {
      entry: tell('closed'),
      on: segments({ actions: 'reject' }),
      after: {
        pause: [
          { guard: 'opens', target: 'synSent', actions: 'open' },
          { guard: 'listens', target: 'listen', actions: 'wake' },
          { actions: 'wake' },
        ],
      },
    },
    listen: {
      entry: tell('listen'),
      on: segments({ actions: 'reject' }, { SYN: [{ target: 'synReceived', actions: 'acceptSyn' }] }),
    },
    synSent: {
      entry: tell('synSent'),
      on: {
        retransmit,
        ...segments(
          { actions: 'reject' },
          {
            'SYN-ACK': [{ guard: 'answersSyn', target: 'established', actions: 'completeHandshake' }],
            SYN: [{ target: 'synReceived', actions: 'crossSyn' }],
            RST: [{ guard: 'answersSyn', target: 'closed', actions: 'abortRefused' }],
            // It answers, but SYN is still to come.
            Data: [{ guard: 'answersSyn' }],
            ACK: [{ guard: 'answersSyn' }],
            FIN: [{ guard: 'answersSyn' }],
          },
        ),
      },
    },
    synReceived: {
      entry: tell('synReceived'),
      always: { guard: 'synAcknowledged', target: 'established' },
      on: {
        retransmit: [{ guard: 'lastTryOfListener', target: 'listen', actions: 'abortUnanswered' }, ...retransmit],
        ...segments(
          { actions: 'handleSegment' },
          { RST: [{ guard: 'resetsListener', target: 'listen', actions: 'abortReset' }, reset] },
        ),
      },
    },
    established: {
      entry: tell('established'),
      always: { guard: 'finReceived', target: 'closeWait' },
      on: { ...connected, close: { target: 'finWait1', actions: 'close' } },
    },
    finWait1: {
      entry: tell('finWait1'),
      always: [
        { guard: 'finAcknowledged', target: 'finWait2' },
        { guard: 'finReceived', target: 'closing' },
      ],
      on: connected,
    },
    finWait2: {
      entry: tell('finWait2'),
      always: { guard: 'finReceived', target: 'timeWait', actions: tell('timeWait') },
      on: connected,
    },
    closing: {
      entry: tell('closing'),
      always: { guard: 'finAcknowledged', target: 'timeWait', actions: tell('timeWait') },
      on: connected,
    },
    closeWait: {
      entry: tell('closeWait'),
      on: { ...connected, close: { target: 'lastAck', actions: 'close' } },
    },
    lastAck: {
      entry: tell('lastAck'),
      always: { guard: 'finAcknowledged', target: 'closed', actions: 'finish' },
      on: connected,
    },
    timeWait: {
      on: {
        read: { actions: 'read' },
        ...segments(
          { actions: 'handleSegment' },
          {
            // The other end sends FIN again: our acknowledgement was lost, and the wait begins anew.
            FIN: [{ target: 'timeWait', reenter: true, actions: 'handleSegment' }],
            // TIME-WAIT is not cut short (RFC 1337).
            RST: [{}],
          },
        ),
      },
      after: { timeWait: { target: 'closed', actions: 'finish' } },
    },
  },
});
