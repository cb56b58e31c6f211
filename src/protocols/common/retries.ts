/** Sentences for clients made by `retryingClient`. */
import { fromTrace } from '#say';
import * as strings from '#strings/common-cluster.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import { tellGiveUp } from '../../core/sim/define/tell.ts';
import {
  type ClientState,
  type Occasion,
  type OperationInput,
  operationText,
  type ProcessId,
  type Telling,
  tellObstacles,
  type World,
} from '../../core/sim/define.ts';

export function clientIn<Memory>({ processes }: World, process: ProcessId): ClientState<Memory> | undefined {
  // The callers' protocols have no other kind of client.
  return processes.find(({ id, client }) => client && id === process)?.snapshot.context as ClientState<Memory>;
}

/** The operation that a client waits for; undefined for an idle client and for a server. */
export function currentOperation(world: World, process: ProcessId): OperationInput | undefined {
  return clientIn(world, process)?.current ?? undefined;
}

export function tellRetry({ event, who: process, world, past }: Occasion): Telling | undefined {
  const { cause } = event;
  if (event.kind === 'step' && event.name === 'give-up')
    return { text: fromTrace(asSentence(tellGiveUp(process))), title: strings.titleGivesUp(process) };
  if (event.kind !== 'send' || cause === undefined || past.word(cause) !== 'requestTimeout') return undefined;
  const operation = currentOperation(world(), process);
  // After giving up, the send belongs to the next operation.
  return operation && past.steps('give-up', cause).length === 0
    ? {
        text: strings.retries(process, operationText(operation)),
        title: strings.titleRetries(process),
        weight: 'detail',
      }
    : undefined;
}

/** Adds what is wrong with the process that the client had asked. */
export function tellRetryWithCause(at: Occasion): Telling | undefined {
  const { who, event, past, world } = at;
  const retry = tellRetry(at);
  if (retry === undefined || event.kind !== 'send') return retry;
  let send = event.id - 1;
  while (send >= 0 && (past.kind(send) !== 'send' || past.lane(send) !== past.lane(event.id))) send -= 1;
  const asked = send < 0 ? [] : [past.lanes[past.to(send)] ?? ''];
  return { ...retry, text: joined([retry.text, tellObstacles(world(), who, asked)]) };
}
