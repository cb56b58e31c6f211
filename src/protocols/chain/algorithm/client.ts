/** A client of the chain: writes go to the head, reads to the tail (with CRAQ to any server). */

import type { ClientState, Effect, OperationInput, Problem, ProcessId, RuleChanges, Scenario } from '../../toolkit.ts';
import { retryingClient } from '../../toolkit.ts';
import { type Configuration, chainOf, headOf, isController, UNCONFIGURED } from './configuration.ts';
import { type messages, send } from './messages.ts';
import { servesReads } from './reads.ts';

interface Memory {
  /** Its place among the clients: they are spread over the chain. */
  readonly number: number;
  /** The latest chain that it was told. */
  readonly configuration: Configuration;
  readonly rules: RuleChanges;
}
type Client = ClientState<Memory>;

export function chainClient(readsAnywhere: boolean) {
  const isNews = (configuration: Configuration, { memory }: Client) => configuration.epoch > memory.configuration.epoch;
  const learn = (client: Client, configuration: Configuration) =>
    isNews(configuration, client) ? { ...client.memory, configuration } : client.memory;
  return retryingClient<Memory, typeof messages>({
    memory: ({ id, clients, rules }) => ({ number: clients.indexOf(id), configuration: UNCONFIGURED, rules }),
    via: {
      among: (op, { processes }) => (readsAnywhere && op === 'read' ? processes.filter((id) => !isController(id)) : []),
    },
    ask: (client, operation) => ask(client, operation, readsAnywhere),
    replies: {
      Reply: {
        isAnswer: ({ done }) => done,
        redirects: (reply, client) => !reply.done && isNews(reply.configuration, client),
        learn: (client, reply) => (reply.done ? client.memory : learn(client, reply.configuration)),
        result: (reply) => (reply.done ? reply.result : null),
      },
      // The control plane tells of a new chain: what is under way is asked of whom it names.
      Configure: { redirects: isNews, learn },
    },
  });
}

/** A client that was told nothing asks the control plane first; so does one without an answer: the chain may have changed. */
function ask(client: Client, operation: OperationInput, readsAnywhere: boolean): readonly Effect[] {
  const { id, request, servers, tries, redirects, memory } = client;
  const { op, key, value = null, expected = null } = operation;
  const target = op === 'read' ? readerIn(client, readsAnywhere) : headOf(memory.configuration);
  const locate = () => servers.filter(isController).map((controller) => send(controller, 'Locate', {}));
  if (target === undefined) return locate();
  const asked = send(target, 'Request', { op, key, value, expected, client: id, request });
  return tries > 1 && redirects === 0 ? [asked, ...locate()] : [asked];
}

/** Reads go round the servers that take them; a retry goes to the next one. */
function readerIn(
  { memory, request, tries, redirects, current }: Client,
  readsAnywhere: boolean,
): ProcessId | undefined {
  if (current?.via !== undefined && tries === 1 && redirects === 0) return current.via;
  const chain = chainOf(memory.configuration);
  const readers = chain.filter(
    (_, index) => readsAnywhere || servesReads(memory.rules, { position: index + 1, servers: chain.length }),
  );
  return readers[(memory.number + request + tries) % readers.length];
}

/** `via` stays refused under a changed rule too, so that the scenario is still valid when the change is undone. */
export function checkReaders({ workload }: Scenario): Problem | undefined {
  const index = workload.findIndex((request) => request.op === 'read' && (request.staged?.line ?? request).via);
  if (index < 0) return undefined;
  return {
    path: `workload[${index}].via`,
    message:
      'in chain, the rule serves-reads chooses the server for a read, so leave out via: with rule serves-reads "position = 1", reads go to the head. In craq, a client can choose',
  };
}
