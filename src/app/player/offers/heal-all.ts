import { editPoint, takeOffer } from './take-offer.ts';
import { healAllOffers } from './target-offers.ts';

/** Ends every partition, cut and isolation at the playhead. */
export function healAll(): void {
  for (const offer of healAllOffers(editPoint())) takeOffer(offer);
}
