/** Sentences about a data store's `retryingClient`: what it waits for, when it retries, and when it gives up. */

import { areSameWords, say, type Words } from '#say';
import type { Occasion, OperationInput, ProcessId, Telling, Trace, Wait, World } from '../toolkit.ts';
import { joined, operationText, tellObstacles, whyUnanswered } from '../toolkit.ts';
import { clientIn } from './retries.ts';

/** A client's open operation. */
export interface Call {
  readonly client: ProcessId;
  readonly operation: OperationInput;
  /** The server that it asked last, if any. */
  readonly server: ProcessId | undefined;
}

interface ClientWords {
  /** Distinguishes the servers from other processes that a client sends to. */
  readonly isServer?: (process: ProcessId) => boolean;
  /** Names the operation in sentences such as "C1 retries …". */
  readonly name?: (operation: OperationInput) => Words;
  /** Why the call cannot be answered now. The default reports that its server is down or unreachable. */
  readonly hindrance?: (call: Call, world: World) => Words;
  /**
   * Why no server can handle the operation. It takes priority over `hindrance`, which covers only the server being
   * tried.
   */
  readonly outage?: (world: World, isRead: boolean) => Words | undefined;
}

interface ClientTeller {
  tellClient(at: Occasion): Telling | undefined;
  clientWait(process: ProcessId, world: World, trace: Trace): Wait | undefined;
}

const NO_MESSAGES = { chain: 0, effects: false };

export function storeClients({
  isServer = () => true,
  outage,
  name = nameOf,
  hindrance = tellUnreachable,
}: ClientWords = {}): ClientTeller {
  return {
    tellClient(at) {
      const { event, who, past } = at;
      const givesUp = event.kind === 'step' && event.name === 'give-up';
      if (!givesUp && !(event.kind === 'timer' && event.timer === 'requestTimeout')) return undefined;
      const call = lastCall(past, who, isServer);
      if (call === undefined) return undefined;
      const { client, operation, server } = call;
      const reason = whyUnanswered(at, { peers: server === undefined ? [] : past.lanes.filter(isServer) });
      if (givesUp) {
        const doubt = operation.op !== 'read' && 'It does not know whether the operation took effect.';
        const text = joined([say`${client} <fault>gives up</fault> on ${name(operation)}.`, doubt, reason?.why]);
        return { ...reason, text, title: `${client} gives up`, weight: 'key', focus: NO_MESSAGES };
      }
      const world = at.world();
      const state = clientIn(world, client);
      if (!state?.current || state.tries < 2) return undefined;
      const isAway = tellUnreachable(call, world) !== '';
      const why = reason?.why ?? (isAway ? undefined : hindrance(call, world));
      return {
        ...reason,
        text: joined([say`${client} <fault>times out</fault> and retries ${name(operation)}.`, why]),
        title: `${client} retries`,
        // The fault's own sentence has already said that the server is unreachable, so this retry is only a detail.
        weight: isAway && reason ? 'detail' : 'turn',
        focus: { chain: 0 },
      };
    },
    clientWait(process, world, trace) {
      const call = clientIn(world, process)?.current ? lastCall(trace, process, isServer) : undefined;
      if (call === undefined) return undefined;
      const why = outage?.(world, call.operation.op === 'read') || hindrance(call, world);
      const what = say`${call.server === undefined ? 'an answer to' : say`${call.server} to answer`} ${name(call.operation)}`;
      // A protocol-specific reason is used alone, because the outcome has no space for the request as well.
      return {
        text: areSameWords(why, tellUnreachable(call, world)) ? joined([say`${process} waits for ${what}.`, why]) : why,
      };
    },
  };
}

/** Why the client cannot reach the call's server. Empty if the server is up and reachable. */
export function tellUnreachable({ client, server }: Call, world: World): Words {
  return tellObstacles(world, client, server === undefined ? [] : [server]);
}

function nameOf(operation: OperationInput): Words {
  return operation.op === 'read' ? say`its read of ${operation.key}` : operationText(operation);
}

function lastCall(trace: Trace, client: ProcessId, isServer: (process: ProcessId) => boolean): Call | undefined {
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
