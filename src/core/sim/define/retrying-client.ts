/**
 * A client that runs one operation at a time and retries on timeout with the same request number. The protocol chooses
 * the server and interprets replies; it keeps its own client state in `memory`.
 */

import * as strings from '#strings/world.ts';
import { present } from '../../base/assert.ts';
import { Queue } from '../../base/queue.ts';
import type { Writable } from '../../base/writable.ts';
import type { Json, OptionValue, ProcessId, Scenario } from '../../model/scenario.ts';
import { operationText } from '../../model/trace/operation-text.ts';
import type { OperationInput } from '../../model/trace/trace-event.ts';
import type { Effect, ProcessInput, Reaction } from '../statechart/machine.ts';
import { chart } from './chart.ts';
import { invoke, respond, step } from './effects.ts';
import { type Kind, kind } from './kind.ts';
import type { MessageSpecs, PayloadOf } from './messages.ts';

/** Maximum redirects per try, because stale hints can form a cycle. */
const MAX_REDIRECTS = 3;

export interface ClientState<Memory> {
  readonly id: ProcessId;
  readonly seed: number;
  /** The protocol's processes. `own` is this client's home server, assigned round-robin. */
  readonly servers: readonly ProcessId[];
  readonly own: ProcessId;
  readonly options: Readonly<Record<string, OptionValue>>;
  /** Operations waiting for the current one to finish. */
  readonly queue: Queue<OperationInput>;
  readonly current: OperationInput | null;
  /** The number of operations started. Durable, so that a request number is never reused after a crash. */
  readonly request: number;
  readonly tries: number;
  readonly redirects: number;
  /** The target of the last redirect in this try, or null. */
  readonly redirectedTo: ProcessId | null;
  readonly memory: Memory;
}

/** How a client handles one type of reply. */
export interface ReplyReader<Memory, Payload> {
  /**
   * An extra test for whether the reply completes the current operation. The request numbers must match in any case.
   */
  readonly isAnswer?: (payload: Payload, client: ClientState<Memory>) => boolean;
  /**
   * Whether to resend at once. Return a process id to redirect there, or true to let `ask` choose from the updated
   * memory.
   */
  readonly redirects?: (payload: Payload, client: ClientState<Memory>) => ProcessId | boolean;
  /** Updates the memory. Called for every reply, including stale ones. */
  readonly learn?: (client: ClientState<Memory>, payload: Payload, from: ProcessId) => Memory;
  readonly result?: (payload: Payload, client: ClientState<Memory>) => Json;
  /** Whether the reply says that the operation did not and will not take effect. */
  readonly failed?: (payload: Payload) => boolean;
  /** Steps to record when the reply completes the operation. */
  readonly tell?: (payload: Payload, client: ClientState<Memory>) => readonly Effect[];
}

type ClientInput<Memory> = ProcessInput<
  Readonly<Record<string, OptionValue>>,
  Partial<Memory> & { readonly request: number }
>;

export interface RetryingClientSpec<Memory, Messages extends MessageSpecs = MessageSpecs> {
  readonly memory: (input: ClientInput<Memory>) => Memory;
  /** The part of the memory that survives a crash, besides the request number. It comes back as `input.stable`. */
  readonly durable?: (memory: Memory) => Partial<Memory>;
  /** Lets a request choose the server that is asked first. Leave it out if the client has no choice. */
  readonly via?: {
    readonly among: 'all' | ((op: string, scenario: Scenario) => readonly ProcessId[]);
    /** Makes it the server that the client remembers, so that retries go on from there. Else `ask` reads `via`. */
    readonly remember?: (server: ProcessId, client: ClientState<Memory>) => Memory;
  };
  /** Sends the current operation. `client.tries` counts from 1. */
  readonly ask: (client: ClientState<Memory>, operation: OperationInput) => readonly Effect[];
  /** Whether the operation is complete as soon as it is sent, so that it is never retried. */
  readonly isOneWay?: (client: ClientState<Memory>, operation: OperationInput) => boolean;
  /** Updates the memory before each retry, typically to pick another server. */
  readonly retry?: (client: ClientState<Memory>) => Memory;
  /** By message type. */
  readonly replies: { readonly [Type in keyof Messages]?: ReplyReader<Memory, PayloadOf<Messages[Type]>> };
}

interface Received {
  readonly type: string;
  readonly from: ProcessId;
  readonly payload: { readonly request?: number };
  readonly operation: OperationInput;
}

/** Call it as `retryingClient<Memory, typeof messages>({ … })`, so that each reply is typed. */
export function retryingClient<Memory, Messages extends MessageSpecs>(
  spec: RetryingClientSpec<Memory, Messages>,
): Kind {
  const machine = clientMachine<Memory>(spec);
  const among = spec.via?.among;
  return kind<typeof machine>({
    machine,
    entryPoints: among === 'all' ? (_, { processes }) => processes : among,
    durable: ({ request, memory }: ClientState<Memory>) => ({ ...spec.durable?.(memory), request }),
    facts: [
      { label: strings.operation, of: ({ current }) => current && operationText(current), none: strings.none },
      { label: strings.requests, of: ({ request }) => request, stable: true },
      { label: strings.tries, of: ({ current, tries }) => (current === null ? 0 : tries) },
      { label: strings.waiting, of: ({ queue }) => queue.length },
    ],
  });
}

/** A mutable copy. It lists every field, because repeated spread copies are slow in V8 (docs/dev/adr/statecharts.md). */
function copyOf<Memory>(state: ClientState<Memory>): Writable<ClientState<Memory>> {
  return {
    id: state.id,
    seed: state.seed,
    servers: state.servers,
    own: state.own,
    options: state.options,
    queue: state.queue,
    current: state.current,
    request: state.request,
    tries: state.tries,
    redirects: state.redirects,
    redirectedTo: state.redirectedTo,
    memory: state.memory,
  };
}

function withMemory<Memory>(state: ClientState<Memory>, memory: Memory): ClientState<Memory> {
  const next = copyOf(state);
  next.memory = memory;
  return next;
}

function startTry<Memory>(state: Writable<ClientState<Memory>>, tries: number): void {
  state.tries = tries;
  state.redirects = 0;
  state.redirectedTo = null;
}

/** The client's state transitions, as pure functions. */
function rulesOf<Memory>(spec: RetryingClientSpec<Memory>) {
  type State = ClientState<Memory>;
  type Next = Reaction<State>;
  const beginOne = (state: State): Next => {
    const operation = state.queue.first;
    const queue = state.queue.rest();
    const started = copyOf(state);
    started.current = operation ?? null;
    if (operation === undefined) return [started, []];
    started.queue = queue;
    started.request = state.request + 1;
    startTry(started, 1);
    if (operation.via !== undefined && spec.via?.remember) started.memory = spec.via.remember(operation.via, started);
    return [started, [invoke(operation), ...spec.ask(started, operation)]];
  };
  const begin = (state: State): Next => {
    let [next, effects] = beginOne(state);
    while (next.current !== null && spec.isOneWay?.(next, next.current)) {
      const [after, more] = beginOne(next);
      next = after;
      effects = [...effects, respond(null, 'ok'), ...more];
    }
    return [next, effects];
  };
  const askAgain = (state: State): Next => [state, state.current === null ? [] : spec.ask(state, state.current)];
  const learn = (state: State, { type, payload, from }: Received): State => {
    const memory = spec.replies[type]?.learn?.(state, payload, from) ?? state.memory;
    return memory === state.memory ? state : withMemory(state, memory);
  };
  const redirection = (state: State, { type, payload }: Received): ProcessId | boolean =>
    state.current !== null &&
    state.redirects < MAX_REDIRECTS &&
    (spec.replies[type]?.redirects?.(payload, state) ?? false);
  const isAnswer = (state: State, { type, payload }: Received): boolean => {
    if (state.current === null) return false;
    const own = spec.replies[type]?.isAnswer;
    return payload.request === state.request && (own === undefined || own(payload, state));
  };
  const retry = (state: State): Next => {
    const tried = copyOf(state);
    startTry(tried, state.tries + 1);
    return askAgain(withMemory(tried, spec.retry?.(tried) ?? tried.memory));
  };
  // The operation's outcome stays unknown.
  const giveUp = (state: State): Next => {
    const [next, effects] = begin(state);
    return [next, [step('give-up', { request: state.request }), ...effects]];
  };
  const follow = (state: State, event: Received): Next => {
    const to = redirection(state, event);
    const redirectedTo = typeof to === 'string' ? to : null;
    return askAgain({ ...learn(state, event), redirects: state.redirects + 1, redirectedTo });
  };
  const finish = (state: State, event: Received): Next => {
    const reader = spec.replies[event.type];
    const result = reader?.result?.(event.payload, state) ?? null;
    const steps = reader?.tell?.(event.payload, state) ?? [];
    const [next, effects] = begin(learn(state, event));
    const status = reader?.failed?.(event.payload) === true ? 'fail' : 'ok';
    return [next, [...steps, respond(result, status), ...effects]];
  };
  return { begin, learn, redirection, isAnswer, retry, giveUp, follow, finish };
}

function clientMachine<Memory>(spec: RetryingClientSpec<Memory>) {
  type State = ClientState<Memory>;
  const { begin, learn, redirection, isAnswer, retry, giveUp, follow, finish } = rulesOf(spec);
  const types = Object.keys(spec.replies);
  return chart<State, Received>((input) => createState(input, spec))({
    id: 'client',
    delays: { requestTimeout: (state) => Number(state.options.requestTimeout) },
    guards: {
      isAnswer,
      redirects: (state, event: Received) => redirection(state, event) !== false,
      isIdle: (state) => state.current === null,
      lastTry: (state) => state.tries >= Number(state.options.maxTries ?? 1),
    },
    actions: {
      enqueue: (state, { operation }: Received) => {
        const next = copyOf(state);
        next.queue = state.queue.push(operation);
        return [next, []];
      },
      begin,
      retry,
      giveUp,
      learn: (state, event: Received) => [learn(state, event), []],
      follow,
      finish,
    },
    initial: 'idle',
    states: {
      idle: {
        on: {
          ...Object.fromEntries(types.map((type) => [type, { actions: 'learn' as const }])),
          ask: { target: 'waiting', actions: ['enqueue', 'begin'] },
        },
      },
      waiting: {
        always: { guard: 'isIdle', target: 'idle' },
        after: {
          requestTimeout: [
            { guard: 'lastTry', target: 'waiting', reenter: true, actions: 'giveUp' },
            { target: 'waiting', reenter: true, actions: 'retry' },
          ],
        },
        on: {
          ...Object.fromEntries(
            types.map((type) => [
              type,
              [
                { guard: 'isAnswer' as const, target: 'waiting', reenter: true, actions: 'finish' as const },
                { guard: 'redirects' as const, target: 'waiting', reenter: true, actions: 'follow' as const },
                { actions: 'learn' as const },
              ],
            ]),
          ),
          ask: { actions: 'enqueue' },
        },
      },
    },
  });
}

function createState<Memory>(input: ClientInput<Memory>, spec: RetryingClientSpec<Memory>): ClientState<Memory> {
  const { id, seed, processes, clients, options } = input;
  return {
    id,
    seed,
    servers: processes,
    own: present(processes[clients.indexOf(id) % processes.length], 'server'),
    options,
    queue: Queue.empty(),
    current: null,
    request: 0,
    tries: 0,
    redirects: 0,
    redirectedTo: null,
    memory: spec.memory(input),
  };
}

/** The server after `one`, wrapping around. */
export function nextServer(servers: readonly ProcessId[], one: ProcessId): ProcessId {
  return servers[(servers.indexOf(one) + 1) % servers.length] ?? one;
}
