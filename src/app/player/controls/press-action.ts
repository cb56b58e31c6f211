/** Carries out one of a topic's actions in the page's session. */
import type { ControlAction } from '../../../core/sim/protocol/controls.ts';
import { editAt } from '../../document/session/edit-at.ts';
import { session } from '../../document/session/session.ts';
import { closePopover } from '../../document/session/ui.ts';
import { editPoint } from '../offers/take-offer.ts';
import { actionOffer } from './action-offer.ts';
import { titleOfAction } from './controls-of.ts';

export function pressAction(action: ControlAction): void {
  const { simulation, selection } = session.getState();
  const point = editPoint();
  const found = actionOffer(simulation, point, action, selection?.kind === 'process' ? selection.process : undefined);
  closePopover();
  if (!found.ok) return session.tell(found.error);
  const { edit, label, note, awaits } = found.value;
  // A fault that waits has only its condition to be named by.
  editAt(point.at, edit, awaits ? titleOfAction(simulation, action) : label, { says: note });
}
