/**
 * The client: one request at a time, and a timeout. When it runs out the request may have been lost, the server may have
 * crashed, be slow or have answered in vain: the client cannot tell which (Kleppmann 2017, ch. 8, figure 8-1).
 */
import type { Micros, OperationInput, ProcessId, Reaction } from '../../toolkit.ts';
import { cancelTimer, chart, invoke, present, Queue, respond, rulesOver, startTimer } from '../../toolkit.ts';
import { type Of, send, step } from './messages.ts';
import type { TimeoutInput } from './options.ts';

export interface Client extends Pick<TimeoutInput, 'rules'> {
  readonly server: ProcessId;
  readonly timeout: Micros;
  /** Operations that wait while another is under way. */
  readonly queue: Queue<OperationInput>;
  /** Number of the request under way or the last one. On stable storage, for replies name it. */
  readonly request: number;
  readonly answered: number;
  readonly givenUp: number;
}

type Next = Reaction<Client>;

function create({ processes, clients, id, options, rules }: TimeoutInput): Client {
  return {
    server: present(processes[clients.indexOf(id) % processes.length], 'server'),
    timeout: options.timeout,
    queue: Queue.empty(),
    request: 0,
    answered: 0,
    givenUp: 0,
    rules,
  };
}

function begin(state: Client): Next {
  const operation = state.queue.first;
  if (operation === undefined) return [state, []];
  const request = state.request + 1;
  const { op, key, value = null } = operation;
  return [
    { ...state, queue: state.queue.rest(), request },
    // The protocol offers no other operations.
    [
      invoke(operation),
      send(state.server, 'Request', { request, op: op === 'write' ? op : 'read', key, value }),
      startTimer('timeout', state.timeout),
    ],
  ];
}

const rule = rulesOver(({ rules }: Client) => rules, {
  reply: ['number', 'the request number in the reply'],
  request: ['number', 'the number of the client’s last request', ({ request }) => request],
});

export const replyCounts = rule('reply-counts', {
  says: 'The reply belongs to the request that it waits for.',
  source: 'Lightcone',
  facts: ['reply', 'request'],
  is: 'reply = request',
});

function finish(state: Client, { payload }: Of<'Reply'>): Next {
  return [{ ...state, answered: state.answered + 1 }, [cancelTimer('timeout'), respond(payload.result)]];
}

/** A late reply does not help its request any more, but it shows that the server is up. */
function trust(state: Client): Next {
  return [state, [step('trust', { process: state.server })]];
}

export const givesUp = rule('gives-up', {
  says: 'The client stops waiting, and suspects the server.',
  source: 'Kleppmann 2017, ch. 8, “Timeouts and Unbounded Delays”',
  is: 'true',
});

export const reportedOutcome = rule('report', {
  says: 'It reports that the outcome of the request is unknown.',
  source: 'Kleppmann 2017, ch. 8, “Unreliable Networks”',
  gives: 'text',
  choices: ['unknown', 'failed'],
  is: "'unknown'",
});

function giveUp(state: Client): Next {
  const outcome = reportedOutcome(state) === 'failed' ? 'failed' : 'unknown';
  return [
    { ...state, givenUp: state.givenUp + 1 },
    [step('report', { request: state.request, outcome }), ...(outcome === 'failed' ? [respond(null, 'fail')] : [])],
  ];
}

type Asked = { readonly type: 'ask'; readonly operation: OperationInput };

/** The timeout is no `after`: it runs on when a late reply changes the state. */
export const client = chart<Client, Of<'Reply'> | Asked | { readonly type: 'timeout' }>(create)({
  id: 'client',
  guards: {
    givesUp: (state) => givesUp(state),
    hasNext: (state) => state.queue.length > 0,
    isAnswer: (state, { payload }: Of<'Reply'>) => replyCounts(state, { reply: payload.request }),
  },
  actions: {
    enqueue: (state, { operation }: Asked) => [{ ...state, queue: state.queue.push(operation) }, []],
    begin,
    finish,
    trust,
    giveUp,
    suspect: (state) => [state, [step('suspect', { process: state.server })]],
  },
  initial: 'trusting',
  on: { ask: { actions: 'enqueue' } },
  states: {
    trusting: {
      initial: 'idle',
      states: {
        idle: { always: { guard: 'hasNext', target: 'waiting', actions: 'begin' } },
        waiting: {
          on: {
            timeout: { guard: 'givesUp', target: '#client.suspecting', actions: ['giveUp', 'suspect'] },
            Reply: { guard: 'isAnswer', target: 'idle', actions: 'finish' },
          },
        },
      },
    },
    suspecting: {
      initial: 'timed out',
      states: {
        'timed out': {
          always: { guard: 'hasNext', target: 'probing', actions: 'begin' },
          on: { Reply: { target: '#client.trusting', actions: 'trust' } },
        },
        probing: {
          on: {
            timeout: { guard: 'givesUp', target: 'timed out', actions: 'giveUp' },
            Reply: [
              { guard: 'isAnswer', target: '#client.trusting', actions: ['finish', 'trust'] },
              { target: '#client.trusting.waiting', actions: 'trust' },
            ],
          },
        },
      },
    },
  },
});
