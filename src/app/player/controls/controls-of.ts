/** The controls that a run has beside its figure. */
import * as strings from '#strings/topic-controls.ts';
import type { ControlAction, Controls } from '../../../core/sim/protocol/controls.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';

/** The most actions, and the most settings. */
export const MAX_CONTROLS = 3;

const LOSS = { network: 'loss', range: { from: 0, to: 50, step: 5 } } as const;

/** Users' code and drafts declare none. They get their operations, a crash, and their own sliders. */
export function controlsOf(run: Subject): Controls {
  const { protocol, scenario } = run;
  if (protocol.controls) return protocol.controls(scenario);
  const requests = [
    ...protocol.operations.map((request) => ({ request })),
    ...(protocol.ownOperations ?? []).map(({ op, example }) => ({ request: example, title: op })),
  ];
  const crashes = scenario.processes.slice(0, 1).map((id) => ({ fault: `crash ${id}`, title: strings.crash(id) }));
  const dials = protocol.options.filter(({ dial }) => dial !== undefined).map(({ id }) => ({ option: id }));
  return {
    actions: [...requests.slice(0, MAX_CONTROLS - 1), ...crashes],
    settings: [...dials, ...(scenario.model.timing === 'synchronous' ? [] : [LOSS])].slice(0, MAX_CONTROLS),
  };
}

/** With the names that the picture uses. */
export function titleOfAction(run: Subject, action: ControlAction): string {
  const request = 'request' in action ? action.request : undefined;
  const usual = request === 'write' ? strings.write : request === 'read' ? strings.read : String(request);
  return withNames(run, action.title ?? usual);
}
