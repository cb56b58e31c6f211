/** Carries out one of a topic's actions in the page's session. */
import * as strings from '#strings/topic-controls.ts';
import { timeText } from '../../../core/base/words.ts';
import type { ControlAction } from '../../../core/sim/protocol/controls.ts';
import { editAt } from '../../document/session/edit-at.ts';
import { playOn } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';
import { actionOffer } from './action-offer.ts';

/** A request keeps its time, so that it is still sent after any other edit. */
export function pressAction(action: ControlAction): void {
  const { simulation, selection } = session.getState();
  const point = editPoint();
  const found = actionOffer(simulation, point, action, selection?.kind === 'process' ? selection.process : undefined);
  if (!found.ok) return session.tell(found.error);
  const offer = found.value;
  if (offer.at === point.at && offer.fault) takeOffer(offer);
  else editAt(offer.at, offer.edit, offer.label);
  if (offer.at !== point.at) session.seek(offer.at);
  if (offer.at < point.world.at) session.tell(strings.wentBack(timeText(offer.at)));
  if (!point.world.isHeld) playOn();
}
