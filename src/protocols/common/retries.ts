/** Sentences for clients made by `retryingClient`. */
import { fromTrace } from '#say';
import * as strings from '#strings/common-cluster.ts';
import type { ClientState, Occasion, OperationInput, ProcessId, Telling, World } from '../toolkit.ts';
import { asSentence, joined, operationText, tellGiveUp, whyUnanswered } from '../toolkit.ts';

export function clientIn<Memory>({ processes }: World, process: ProcessId): ClientState<Memory> | undefined {
  // The callers' protocols have no other kind of client.
  return processes.find(({ id, client }) => client && id === process)?.snapshot.context as ClientState<Memory>;
}

/** The operation that a client waits for; undefined for an idle client and for a server. */
export function currentOperation(world: World, process: ProcessId): OperationInput | undefined {
  return clientIn(world, process)?.current ?? undefined;
}

export function tellRetry(at: Occasion): Telling | undefined {
  const { event, who, world, past } = at;
  const { cause } = event;
  if (event.kind === 'step' && event.name === 'give-up')
    return withReason(at, { text: fromTrace(asSentence(tellGiveUp(who))), title: strings.titleGivesUp(who) });
  if (event.kind !== 'send' || cause === undefined || past.word(cause) !== 'requestTimeout') return undefined;
  const operation = currentOperation(world(), who);
  // After giving up, the send belongs to the next operation.
  if (operation === undefined || past.steps('give-up', cause).length > 0) return undefined;
  const text = strings.retries(who, operationText(operation));
  return withReason(at, { text, title: strings.titleRetries(who), weight: 'detail' });
}

function withReason(at: Occasion, telling: Telling): Telling {
  const reason = whyUnanswered(at);
  return { ...telling, ...reason, text: joined([telling.text, reason?.why]) };
}
