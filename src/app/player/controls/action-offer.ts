/** Turns one of a topic's actions into an edit of the run. */
import * as strings from '#strings/topic-controls.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ActionText, ControlAction } from '../../../core/sim/protocol/controls.ts';
import type { EditPoint, Offer } from '../offers/offer.ts';
import { exampleOperations, requestOffer } from '../offers/request-offers.ts';
import { senderOf } from '../offers/sender.ts';
import { placeFault } from './place-fault.ts';

export interface TimedOffer extends Offer {
  /** When it takes effect. That is the playhead, unless a fault finds no target there. */
  readonly at: TrueTime;
}

/** `point`: the playhead of `run`. Fails with the reason why nothing can be done. */
export function actionOffer(
  run: Simulation,
  point: EditPoint,
  action: ControlAction,
  selected?: ProcessId,
): Result<TimedOffer, string> {
  const textOf = (text: ActionText) =>
    typeof text === 'string' ? text : text({ scenario: run.scenario, world: worldAt(run, point.world.at), selected });
  const found =
    'fault' in action
      ? placeFault(run, point, textOf(action.fault))
      : requestAt(run, point, textOf(action.request), selected);
  return found.ok && found.value.obstacle !== undefined ? fail(found.value.obstacle) : found;
}

function requestAt(run: Simulation, point: EditPoint, text: string, selected?: ProcessId): Result<TimedOffer, string> {
  const { protocol, scenario } = point;
  const [first = '', ...rest] = text.trim().split(' ');
  const named = scenario.clients.includes(first) ? first : undefined;
  const operation = named ? rest.join(' ') : text.trim();
  const [op = ''] = operation.split(' ');
  const servers = named ? [] : (protocol.entryPoints?.(op, scenario) ?? []);
  const server = servers.length > 1 ? servers.find((id) => id === selected) : undefined;
  const client = named ?? scenario.clients.find((id) => id === selected);
  const sender = senderOf(point, { op, server, client, trace: run.trace });
  if (sender === undefined) return fail(strings.hasNoClient);
  const prepared = { ...point, scenario: sender.prepare(scenario) };
  const example = operation === op && exampleOperations(prepared, sender.client).find((one) => one.op === op)?.text;
  const offer = requestOffer(prepared, sender.client, `${example || operation}${server ? ` via=${server}` : ''}`);
  return ok({ ...offer, at: point.at, edit: (before) => offer.edit(sender.prepare(before)) });
}
