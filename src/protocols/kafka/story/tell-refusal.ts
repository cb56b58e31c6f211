/** The sentences of a broker that returns while its old session lasts. */

import { say, type Words } from '#say';
import { isUp } from '../../common/store-work.ts';
import type { AtStep, EventId, ProcessId, Telling, Trace, World } from '../../toolkit.ts';
import { inReach, listOf, stateIn } from '../../toolkit.ts';
import { broker as brokerMachine } from '../algorithm/broker.ts';
import { controller } from '../algorithm/controller.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';

/** Whether the controller has refused the broker in the session that lasts, or that ends at this instant. */
export function isRefused(broker: ProcessId, past: Trace, before: EventId = past.length): boolean {
  const refusal = lastStep('refuseRegistration', past, ({ id, detail }) => id < before && detail.broker === broker);
  const now = past.at(past.length - 1);
  const fence = lastStep('fence', past, ({ at, detail }) => at < now && detail.broker === broker);
  return refusal !== undefined && refusal.id > (fence?.id ?? -1);
}

export function ofRefusal({
  event,
  past,
  detail: { broker },
}: AtStep<{ readonly broker: ProcessId }>): Telling | undefined {
  if (isRefused(broker, past, event.id)) return undefined;
  // An instant keeps one sentence, so it names all the brokers.
  const all = stepsIn('refuseRegistration', past, { since: event.at }).flatMap((one) =>
    one.at === event.at ? one.detail.broker : [],
  );
  return {
    text: say`The controller <fault>refuses to register ${listOf(all)}</fault>. A broker that has restarted must wait until its old session runs out.`,
    title: all.length > 1 ? `${all.length} brokers wait` : `${broker} must wait`,
    weight: 'turn',
    focus: { chain: 1, effects: false },
  };
}

/** Empty unless only its old session keeps the broker from registering. */
export function tellUnregistered(broker: ProcessId | undefined, world: World): Words {
  const state = stateIn(brokerMachine, world, broker);
  const partition = stateIn(controller, world, state?.controller)?.partition;
  if (broker === undefined || state === undefined || partition === undefined) return '';
  const { options } = state.settings;
  const isTrusted = options.trustFlushedLogs && options['flush.messages'] === 1 && !state.hasLostDisk;
  const isWaiting = state.brokerEpoch > (partition.brokerEpochs[broker] ?? 0) && !partition.fenced.includes(broker);
  return isWaiting && !isTrusted && isUp(world, broker) && inReach(world, broker, [state.controller]).length > 0
    ? say`${broker} has restarted, and cannot register until its old session runs out.`
    : '';
}
