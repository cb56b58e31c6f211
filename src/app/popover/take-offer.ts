/** Carries out offers in the page's session. */
import { worldAt } from '../../core/sim/engine/simulation.ts';
import type { ProcessId, TrueTime } from '../../core/sim/scenario.ts';
import { session } from '../state/session.ts';
import { editAt, now } from './edit-at.ts';
import { type EditPoint, faultOffer, type Offer } from './offers/offer.ts';
import { cutOffer, isolateOffer, pauseOffer } from './offers/target-offers.ts';

/** By default, at the playhead. */
export function editPoint(at?: TrueTime): EditPoint {
  const { simulation, cursor } = session.getState();
  const { protocol, scenario } = simulation;
  return { protocol, scenario, world: worldAt(simulation, at ?? cursor), at: at ?? now() };
}

export function takeOffer({ obstacle, fault, edit, label }: Offer): void {
  if (obstacle === undefined) editAt(fault?.at ?? now(), edit, label);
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
