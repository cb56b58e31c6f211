/** Turns one of a topic's actions into an edit of the run. */
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { ProcessId, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { advance, rewind, type Simulation, worldAt } from '../../../core/sim/engine/simulation.ts';
import type { ActionText, ControlAction, Press } from '../../../core/sim/protocol/controls.ts';
import { holdersOf } from '../../../core/sim/staging/roles.ts';
import type { Edit } from '../../../store/edits.ts';
import type { EditPoint } from '../offers/offer.ts';
import { sendOffer } from '../offers/sender.ts';
import { holdersAmong } from './holders-among.ts';
import { placeFault, type TimedOffer } from './place-fault.ts';

/** `point`: the playhead of `run`. Fails with the reason why nothing can be done. */
export function actionOffer(
  run: Simulation,
  point: EditPoint,
  action: ControlAction,
  selected?: ProcessId,
): Result<TimedOffer, string> {
  if ('fault' in action && action.lies && run.scenario.model.process !== 'arbitrary') {
    const scenario = allowLies(run.scenario);
    const lie = actionOffer(replayed(run, scenario, point), { ...point, scenario }, action, selected);
    return lie.ok ? ok({ ...lie.value, edit: (before) => lie.value.edit(allowLies(before)) }) : lie;
  }
  const obstacle = 'fault' in action ? action.obstacle?.(pressAt(run, point.world.at, selected)) : undefined;
  if (obstacle !== undefined) return fail(obstacle);
  const textOf = (text: ActionText) => (typeof text === 'string' ? text : text(pressAt(run, point.world.at, selected)));
  const found =
    'fault' in action
      ? placeFault(run, point, textOf(action.fault))
      : requestAt(point, textOf(action.request), selected);
  if (!found.ok) return found;
  if (found.value.obstacle !== undefined) return fail(found.value.obstacle);
  return 'request' in action && action.meets ? withFault(run, point, found.value, textOf(action.meets)) : found;
}

/** The fault looks for its target in the run that has the request. */
function withFault(run: Simulation, point: EditPoint, request: TimedOffer, text: string): Result<TimedOffer, string> {
  const scenario = request.edit(run.scenario);
  const fault = placeFault(replayed(run, scenario, point), { ...point, scenario }, text);
  return fault.ok ? ok({ ...request, edit: (before) => fault.value.edit(request.edit(before)) }) : fault;
}

function replayed(run: Simulation, scenario: Scenario, { at }: EditPoint): Simulation {
  return advance(rewind(run, scenario)[0], at);
}

const allowLies: Edit = (scenario) => ({ ...scenario, model: { ...scenario.model, process: 'arbitrary' } });

function pressAt(run: Simulation, at: TrueTime, selected: ProcessId | undefined): Press {
  const world = worldAt(run, at);
  const holders = holdersAmong(run.protocol, world.processes);
  return { scenario: run.scenario, world, selected, withRole: (role) => holdersOf(role, holders) };
}

function requestAt(point: EditPoint, text: string, selected?: ProcessId): Result<TimedOffer, string> {
  const { protocol, scenario } = point;
  const [first = '', ...rest] = text.trim().split(' ');
  const named = scenario.clients.includes(first) ? first : undefined;
  const operation = named ? rest.join(' ') : text.trim();
  const [op = ''] = operation.split(' ');
  const servers = named ? [] : (protocol.entryPoints?.(op, scenario) ?? []);
  const server = servers.length > 1 ? servers.find((id) => id === selected) : undefined;
  const client = named ?? scenario.clients.find((id) => id === selected);
  return ok({ ...sendOffer(point, { operation, server, client }), at: point.at });
}
