/** The client of a code protocol. It runs one operation at a time, and retries with the next process after a timeout. */
import { present } from '../../core/base/assert.ts';
import type { Json, ProcessId } from '../../core/model/scenario.ts';
import type { OperationInput } from '../../core/model/trace/trace-event.ts';
import { chart } from '../../core/sim/define/chart.ts';
import type { Effect } from '../../core/sim/statechart/actor.ts';
import type { ProcessInput } from '../../core/sim/statechart/machine.ts';

type ReplyPayload = Readonly<Record<string, Json>>;
type ClientEvent =
  | { readonly type: 'ask'; readonly operation: OperationInput }
  | { readonly type: 'Reply'; readonly from: ProcessId; readonly payload: ReplyPayload };

/** Redirects may form a cycle. After this many, the client waits for its timeout. */
const MAX_REDIRECTS = 8;

interface ClientContext {
  readonly id: ProcessId;
  /** Those that take requests. */
  readonly processes: readonly ProcessId[];
  readonly requestTimeout: number;
  readonly maxTries: number;
  readonly queue: readonly OperationInput[];
  readonly current: OperationInput | null;
  /** The number of operations started so far. It survives a crash, so that request ids stay unique. */
  readonly request: number;
  /** The process that gets the next request. */
  readonly server: ProcessId;
  readonly tries: number;
  readonly redirects: number;
}
type Next = readonly [ClientContext, readonly Effect[]];

function createContext({ id, clients, options }: ProcessInput, processes: readonly ProcessId[]): ClientContext {
  return {
    id,
    processes,
    // `definition.ts` declares their kinds.
    requestTimeout: options.requestTimeout as number,
    maxTries: options.maxTries as number,
    queue: [],
    current: null,
    request: 0,
    server: present(processes[clients.indexOf(id) % processes.length], 'server'),
    tries: 0,
    redirects: 0,
  };
}

export function storedByClient(context: unknown): { readonly request: number } {
  return { request: (context as ClientContext).request };
}

function enqueue(context: ClientContext, { operation }: Extract<ClientEvent, { type: 'ask' }>): Next {
  return [{ ...context, queue: [...context.queue, operation] }, []];
}

function begin(context: ClientContext): Next {
  const [current, ...queue] = context.queue;
  if (current === undefined) return [{ ...context, current: null }, []];
  const server = current.via ?? context.server;
  const next = { ...context, queue, current, server, request: context.request + 1, tries: 1, redirects: 0 };
  return [next, [{ type: 'invoke', params: current }, ...sendRequest(next)]];
}

function retry(context: ClientContext): Next {
  const { processes, server } = context;
  const next = processes[(processes.indexOf(server) + 1) % processes.length] ?? server;
  const again = { ...context, server: next, tries: context.tries + 1, redirects: 0 };
  return [again, sendRequest(again)];
}

/** The outcome stays unknown: the operation may have taken effect, or may still do so. */
function giveUp(context: ClientContext): Next {
  const [next, effects] = begin(context);
  const step: Effect = { type: 'step', params: { name: 'give-up', detail: { request: requestId(context) } } };
  return [next, [step, ...effects]];
}

function follow(context: ClientContext, { payload }: Extract<ClientEvent, { type: 'Reply' }>): Next {
  const next = { ...context, server: String(payload.redirect), redirects: context.redirects + 1 };
  return [next, sendRequest(next)];
}

function finish(context: ClientContext, { payload }: Extract<ClientEvent, { type: 'Reply' }>): Next {
  const failed = payload.error !== undefined;
  const result = failed || context.current === null ? null : resultOf(context.current, payload);
  const [next, effects] = begin(context);
  return [next, [{ type: 'respond', params: { result, status: failed ? 'fail' : 'ok' } }, ...effects]];
}

function resultOf({ op, args }: OperationInput, { id: _, ...answer }: ReplyPayload): Json {
  // `node.reply` wraps the answer to an operation of the module's own; `node.send` does not.
  if (args !== undefined) return 'result' in answer ? (answer.result ?? null) : answer;
  if (op === 'read') return answer.value ?? null;
  return op === 'cas' ? answer.ok === true : null;
}

function sendRequest(context: ClientContext): readonly Effect[] {
  const { current, server } = context;
  if (current === null) return [];
  const { op, args, via: _, ...values } = current;
  const payload = { id: requestId(context), ...(args ?? values) };
  return [{ type: 'send', params: { to: server, type: op, payload } }];
}

function requestId({ id, request }: ClientContext): string {
  return `${id}-${request}`;
}

function isForCurrent(context: ClientContext, event: ClientEvent): event is Extract<ClientEvent, { type: 'Reply' }> {
  return event.type === 'Reply' && context.current !== null && event.payload.id === requestId(context);
}

/** `serversOf` picks the processes that take requests. */
export function codeClient(serversOf: (processes: readonly ProcessId[]) => readonly ProcessId[]) {
  return chart<ClientContext, ClientEvent>((input) => createContext(input, serversOf(input.processes)))({
    id: 'client',
    delays: { requestTimeout: (context) => context.requestTimeout },
    guards: {
      isAnswer: (context, event: ClientEvent) => isForCurrent(context, event) && event.payload.redirect === undefined,
      isRedirection: (context, event: ClientEvent) =>
        isForCurrent(context, event) &&
        context.redirects < MAX_REDIRECTS &&
        context.processes.includes(String(event.payload.redirect)),
      isIdle: (context) => context.current === null,
      lastTry: (context) => context.tries >= context.maxTries,
    },
    actions: { enqueue, begin, retry, giveUp, follow, finish },
    initial: 'idle',
    states: {
      idle: { on: { ask: { target: 'waiting', actions: ['enqueue', 'begin'] } } },
      waiting: {
        always: { guard: 'isIdle', target: 'idle' },
        after: {
          requestTimeout: [
            { guard: 'lastTry', target: 'waiting', reenter: true, actions: 'giveUp' },
            { target: 'waiting', reenter: true, actions: 'retry' },
          ],
        },
        on: {
          ask: { actions: 'enqueue' },
          Reply: [
            { guard: 'isAnswer', target: 'waiting', reenter: true, actions: 'finish' },
            { guard: 'isRedirection', target: 'waiting', reenter: true, actions: 'follow' },
          ],
        },
      },
    },
  });
}
