/** Runs of the gallery by their path. */

import { present } from '../../../core/base/assert.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { textWithRolesAndConditions } from '../../../core/sim/define/runs.ts';
import type { GalleryRun } from '../../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { loaded } from '../../../protocols/loading.ts';

export interface OpenedRun {
  readonly run: GalleryRun;
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
}

export function openGalleryRun(protocolId: string, path: string): OpenedRun | undefined {
  const protocol = loaded(protocolId);
  const run = protocol?.gallery.find((other) => other.path === path);
  if (protocol === undefined || run === undefined) return undefined;
  const scenario = parseExactText(textWithRolesAndConditions(run), loaded);
  return scenario.ok ? { run, protocol, scenario: scenario.value } : undefined;
}

/** The path of a run that is empty, to be drawn on. The paths of its variants begin with it. */
export const BLANK_SHEET = 'blank-sheet';

/** The workbench's run unless another was opened. */
export const FIRST_RUN = { id: 'raft', path: 'start-up' } as const;

/** Its protocol must be loaded. */
export function firstRun(): OpenedRun {
  return present(openGalleryRun(FIRST_RUN.id, FIRST_RUN.path), 'first run');
}
