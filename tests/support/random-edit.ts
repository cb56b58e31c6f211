/** A seeded edit as a user makes it: a fault, one of the topic's settings or actions, or a deleted or ended fault. */
import { actionOffer } from '../../src/app/player/controls/action-offer.ts';
import { shownSetting } from '../../src/app/player/controls/shown-setting.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { runToEnd, type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { editMoment } from '../../src/store/edit-moment.ts';
import { runAfterEdit } from '../../src/store/follow-edit.ts';
import { isAnsweredEdit } from '../../src/story/answer/edits.ts';
import { withoutFaults } from '../../src/story/extra-run.ts';
import { disturbances } from '../../src/story/origin.ts';
import { type Pick, withClicks } from './random-clicks.ts';

export const EDIT_KINDS = ['fault', 'setting', 'action', 'deletion'] as const;
export type EditKind = (typeof EDIT_KINDS)[number];

const MAX_DRAWS = 12;

/** undefined: the run offers no such edit. */
export function withEdit(run: Simulation, pick: Pick, kind: EditKind): Simulation | undefined {
  if (kind === 'fault') return withClicks(run, pick, 1);
  for (let draw = 0; draw < MAX_DRAWS; draw += 1) {
    const scenario = { setting: withSetting, action: withAction, deletion: withDeletion }[kind](run, pick);
    const normal = scenario && normalEdit(run.scenario, scenario, run.protocol);
    if (!normal?.ok || !isAnsweredEdit({ ...run, scenario: normal.value }, run.scenario)) continue;
    const edited = atOnce(runAfterEdit(runToEnd(normal.value, run.protocol), run.scenario));
    if (edited.status === 'finished') return edited;
  }
  return undefined;
}

function withSetting(run: Simulation, pick: Pick): Scenario | undefined {
  const settings = run.protocol.controls?.(run.scenario).settings ?? [];
  const shown = settings.length > 0 ? shownSetting(run, pick(settings)) : undefined;
  if (shown === undefined || shown.kind === 'runs' || shown.obstacle) return undefined;
  if (shown.kind !== 'slider') return shown.set(pick([...shown.choices.keys()]))(run.scenario);
  const { from, to, step } = shown.range;
  return shown.set(from + step * Math.round(((to - from) / step) * pick([0, 0.1, 0.25, 0.5, 0.75, 1])))(run.scenario);
}

function withAction(run: Simulation, pick: Pick): Scenario | undefined {
  const { protocol, scenario, trace } = run;
  const actions = protocol.controls?.(scenario).actions ?? [];
  if (actions.length === 0) return undefined;
  const cursor = Math.round(scenario.duration * pick([0.1, 0.3, 0.5, 0.7, 1]));
  const point = { protocol, scenario, trace, world: worldAt(run, cursor), at: editMoment(run, cursor) };
  const offer = actionOffer(run, point, pick(actions), undefined);
  return offer.ok && offer.value.obstacle === undefined ? offer.value.edit(scenario) : undefined;
}

function withDeletion(run: Simulation, pick: Pick): Scenario | undefined {
  const faults = disturbances(run);
  return faults.length > 0 ? withoutFaults(run.scenario, [pick(faults)]) : undefined;
}
