/** What Compare puts side by side. */
import { encodeLink } from '../../scenario/link.ts';
import { compareAddress } from '../pages/compare/compare-address.ts';
import { currentLink } from './in-hand.ts';
import { currentPage } from './page.ts';
import { session } from './session.ts';

/** The run on the desk beside what it was before it was changed, the counterpart that the gallery knows, or itself, to be exchanged. */
export function compareInHand(): void {
  session.play(false);
  const { reference, past, cursor } = session.getState();
  const here = currentLink().slice(1);
  const before = reference?.simulation ?? past[0];
  if (before !== undefined) {
    const { scenario, protocol } = before;
    const old = encodeLink(scenario, protocol, { at: Math.round(cursor) }).slice(1);
    return location.assign(compareAddress(old, here));
  }
  const page = currentPage();
  const beside = page.kind === 'workbench' ? page.welcome?.beside : undefined;
  location.assign(compareAddress(here, beside ?? here));
}
