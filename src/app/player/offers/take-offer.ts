/** Carries out offers in the page's session. */

import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { plannedTimeOf } from '../../../core/sim/staging/written.ts';
import type { EditOptions } from '../../../store/session/editing.ts';
import { currentEditTime, editAt } from '../../document/session/edit-at.ts';
import { session } from '../../document/session/session.ts';
import { type EditPoint, faultOffer, type Offer } from './offer.ts';
import { cutOffer, isolateOffer, pauseOffer } from './target-offers.ts';

/** The run and its state at `at`, from which offers are built. Defaults to the playhead. */
export function editPoint(at?: TrueTime): EditPoint {
  const { simulation, cursor } = session.getState();
  const { protocol, scenario, trace } = simulation;
  return { protocol, scenario, trace, world: worldAt(simulation, at ?? cursor), at: at ?? currentEditTime() };
}

export function takeOffer({ obstacle, fault, edit, label }: Offer, options?: EditOptions): void {
  if (obstacle === undefined) editAt((fault && plannedTimeOf(fault)) ?? currentEditTime(), edit, label, options);
  else session.tell(obstacle);
}

export function actOn(process: ProcessId, kind: 'pause' | 'crash' | 'restart' | 'isolate'): void {
  const point = editPoint();
  if (kind === 'pause') takeOffer(pauseOffer(point, process));
  else if (kind === 'isolate') takeOffer(isolateOffer(point, process));
  else takeOffer(faultOffer(point, kind, { kind, process, at: point.at }));
}

export function toggleCut(from: ProcessId, to: ProcessId): void {
  takeOffer(cutOffer(editPoint(), from, to));
}
