/** The client (§4.1): it asks the primary, then everybody, and believes a result that f + 1 replicas report. */
import { type ClientState, retryingClient } from '../../toolkit.ts';
import { type messages, type Reply, send } from './messages.ts';
import { type Group, primaryOf, rule } from './quorums.ts';
import { withItem } from './state.ts';

interface Memory {
  readonly group: Group;
  readonly view: number;
  readonly replies: readonly Reply[];
}

export type Client = ClientState<Memory>;

export const hasEnoughReplies = rule('enough-replies', {
  says: 'It accepts a result that more than f replicas report, because one of them is loyal.',
  source: 'Castro, Liskov 1999, §4.1',
  facts: ['replies', 'f'],
  is: 'replies > f',
});

/** The replies to its latest request. */
export function repliesOf({ memory, request }: Client): readonly Reply[] {
  return memory.replies.filter((reply) => reply.request === request);
}

function agreeingWith(reply: Reply, client: Client): readonly Reply[] {
  return withItem(repliesOf(client), reply).filter(({ result }) => result === reply.result);
}

function isAnswer(reply: Reply, client: Client): boolean {
  return hasEnoughReplies(client.memory.group, { replies: agreeingWith(reply, client).length });
}

function learn(client: Client, reply: Reply): Memory {
  if (client.current === null || reply.request !== client.request) return client.memory;
  // The lowest view of f + 1 replies is not above that of a loyal replica.
  const view = isAnswer(reply, client) ? Math.min(...agreeingWith(reply, client).map((one) => one.view)) : 0;
  return { ...client.memory, view: Math.max(view, client.memory.view), replies: withItem(repliesOf(client), reply) };
}

export const client = retryingClient<Memory, typeof messages>({
  memory: ({ processes, rules }) => ({ group: { processes, rules }, view: 0, replies: [] }),
  via: { among: 'all' },
  ask: ({ id, servers, memory, request, tries }, { op, key, value = null, via }) =>
    (tries === 1 ? [via ?? primaryOf(servers, memory.view)] : servers).map((to) =>
      send(to, 'Request', { op, key, value, client: id, request }),
    ),
  replies: { Reply: { isAnswer, result: ({ result }) => result, learn } },
});
