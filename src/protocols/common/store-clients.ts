/** Sentences on a `retryingClient` of a data store: what it waits for, its retries, and giving up. */
import { joined } from '../../base/words.ts';
import { tellObstacles } from '../../sim/define/obstacles.ts';
import type { ClientState } from '../../sim/define/retrying-client.ts';
import type { Telling } from '../../sim/protocol/telling.ts';
import type { Wait } from '../../sim/protocol/work.ts';
import type { ProcessId } from '../../sim/scenario.ts';
import { operationText } from '../../sim/trace/operation-text.ts';
import type { Trace } from '../../sim/trace/trace.ts';
import type { OperationInput, TraceEvent } from '../../sim/trace/trace-event.ts';
import type { World } from '../../sim/world.ts';

/** A client's open operation. */
export interface Call {
  readonly client: ProcessId;
  readonly operation: OperationInput;
  /** The server that it asked last, if any. */
  readonly server: ProcessId | undefined;
}

interface ClientWords {
  /** Tells the servers from other processes that a client sends to. */
  readonly isServer?: (process: ProcessId) => boolean;
  /** The object of "retries". */
  readonly name?: (operation: OperationInput) => string;
  /** What keeps the call from an answer now. By default, that its server is down or out of reach. */
  readonly hindrance?: (call: Call, world: World) => string;
  /** Why no server can take a write. It says more than the state of the one that a client happens to try. */
  readonly outage?: (world: World) => string | undefined;
}

interface ClientTeller {
  tellClient(event: TraceEvent, world: () => World, past: Trace): Telling | undefined;
  clientWait(process: ProcessId, world: World, trace: Trace): Wait | undefined;
}

const NO_MESSAGES = { chain: 0, effects: false };

export function storeClients({
  isServer,
  outage,
  name = nameOf,
  hindrance = tellUnreachable,
}: ClientWords = {}): ClientTeller {
  return {
    tellClient(event, world, past) {
      const givesUp = event.kind === 'step' && event.name === 'give-up';
      if (!givesUp && !(event.kind === 'timer' && event.timer === 'requestTimeout')) return undefined;
      const call = lastCall(past, event.process ?? '', isServer);
      if (call === undefined) return undefined;
      const { client, operation } = call;
      if (givesUp) {
        const doubt = operation.op !== 'read' && 'It does not know whether that took effect.';
        const text = joined([`${client} gives up on ${name(operation)}.`, tellUnreachable(call, world()) || doubt]);
        return { text, title: `${client} gives up`, weight: 'key', phrases: { fault: 'gives up' }, focus: NO_MESSAGES };
      }
      const state = clientIn(world(), client);
      if (!state?.current || state.tries < 2) return undefined;
      // It may have been redirected or refused, so "no answer" could be false.
      const text = joined([`${client} times out and retries ${name(operation)}.`, hindrance(call, world())]);
      return { text, title: `${client} retries`, phrases: { fault: 'times out' }, focus: { chain: 0 } };
    },
    clientWait(process, world, trace) {
      const call = clientIn(world, process)?.current ? lastCall(trace, process, isServer) : undefined;
      if (call === undefined) return undefined;
      const why = (call.operation.op !== 'read' && outage?.(world)) || hindrance(call, world);
      const what = `${call.server === undefined ? 'an answer to' : `${call.server} to answer`} ${name(call.operation)}`;
      // A reason of the protocol's own leaves no room for the request in an outcome.
      return { text: why === tellUnreachable(call, world) ? joined([`${process} waits for ${what}.`, why]) : why };
    },
  };
}

/** Empty if the call's server is up and in reach. */
export function tellUnreachable({ client, server }: Call, world: World): string {
  return tellObstacles(world, client, server === undefined ? [] : [server]);
}

export function clientIn<Memory>({ processes }: World, process: ProcessId): ClientState<Memory> | undefined {
  // The callers' protocols have no other kind of client.
  return processes.find(({ id, client }) => client && id === process)?.snapshot.context as ClientState<Memory>;
}

function nameOf(operation: OperationInput): string {
  return operation.op === 'read' ? `its read of ${operation.key}` : operationText(operation);
}

function lastCall(trace: Trace, client: ProcessId, isServer: ClientWords['isServer'] = () => true): Call | undefined {
  const lane = trace.lanes.indexOf(client);
  let server: ProcessId | undefined;
  for (let id = trace.length - 1; id >= 0; id -= 1) {
    if (trace.lane(id) !== lane) continue;
    if (trace.kind(id) === 'invoke') return { client, server, operation: trace.asked(trace.subject(id)) };
    const to = trace.kind(id) === 'send' ? trace.lanes[trace.to(id)] : undefined;
    if (to !== undefined && isServer(to)) server ??= to;
  }
  return undefined;
}
