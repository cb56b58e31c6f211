/** Finds the gallery run that a scenario equals. */

import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { textWithRolesAndConditions } from '../../../core/sim/define/runs.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { GalleryRun } from '../../../core/sim/protocol/presentation.ts';
import { galleryRunOf } from '../../../story/origin.ts';

/** Its lines may be plain, or as they are meant. undefined: the run is edited, or not from the gallery. */
export function sameGalleryRun({
  scenario,
  protocol,
}: Pick<Simulation, 'scenario' | 'protocol'>): GalleryRun | undefined {
  const run = galleryRunOf({ scenario, protocol });
  const isSame = (text: string) => {
    const read = parseExactText(text, () => protocol);
    return read.ok && printText(read.value, protocol) === printText(scenario, protocol);
  };
  return run && [textWithRolesAndConditions(run), run.text].some(isSame) ? run : undefined;
}
