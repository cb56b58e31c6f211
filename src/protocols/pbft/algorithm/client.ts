/** The client (§4.1): it asks the primary, then everybody, and believes a result that f + 1 replicas report. */
import { type ClientState, retryingClient } from '../../../core/sim/define.ts';
import { type messages, type Reply, send } from './messages.ts';
import { primaryOf, replyQuorumOf } from './quorums.ts';
import { withItem } from './state.ts';

interface Memory {
  readonly view: number;
  readonly replies: readonly Reply[];
}

export type Client = ClientState<Memory>;

export function repliesNeeded({ servers, flaws }: Client): number {
  return replyQuorumOf(servers.length, flaws);
}

/** The replies to its latest request. */
export function repliesOf({ memory, request }: Client): readonly Reply[] {
  return memory.replies.filter((reply) => reply.request === request);
}

function agreeingWith(reply: Reply, client: Client): readonly Reply[] {
  return withItem(repliesOf(client), reply).filter(({ result }) => result === reply.result);
}

function learn(client: Client, reply: Reply): Memory {
  if (client.current === null || reply.request !== client.request) return client.memory;
  const agreeing = agreeingWith(reply, client);
  // The lowest view of f + 1 replies is not above that of a loyal replica.
  const view = agreeing.length < repliesNeeded(client) ? 0 : Math.min(...agreeing.map((one) => one.view));
  return { view: Math.max(view, client.memory.view), replies: withItem(repliesOf(client), reply) };
}

export const client = retryingClient<Memory, typeof messages>({
  memory: () => ({ view: 0, replies: [] }),
  ask: ({ id, servers, memory, request, tries }, { op, key, value = null }) =>
    (tries === 1 ? [primaryOf(servers, memory.view)] : servers).map((to) =>
      send(to, 'Request', { op, key, value, client: id, request }),
    ),
  replies: {
    Reply: {
      isAnswer: (reply, state) => agreeingWith(reply, state).length >= repliesNeeded(state),
      result: ({ result }) => result,
      learn,
    },
  },
});
