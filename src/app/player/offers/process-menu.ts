/** Divides what a process offers between the two levels of its menu. */
import type { ProcessState } from '../../../core/sim/world.ts';
import { asExtra, type EditPoint, type Offer } from './offer.ts';
import { adminOffers, requestOffers } from './request-offers.ts';
import { serverRequestOffers } from './server-request-offers.ts';
import { sideOffers } from './side-offers.ts';
import { processOffers, promptOffers, timerOffers } from './target-offers.ts';

/** The clock's button is the sixth. */
const MAX_FIRST = 5;

/** The usual faults and the ends of faults come first. Requests get the places that are left. */
export function processMenu(point: EditPoint, state: ProcessState): readonly Offer[] {
  const { id, client } = state;
  const faults = processOffers(point, state);
  const requests = (client ? requestOffers : serverRequestOffers)(point, id);
  const isWrite = ({ edit }: Offer) => Number(edit(point.scenario).workload.at(-1)?.op === 'write');
  const usual = [
    ...faults.filter(({ isExtra }) => !isExtra),
    ...requests.toSorted((a, b) => isWrite(b) - isWrite(a)),
    ...promptOffers(point, state).map((offer) => ({ ...offer, keepsMenu: true })),
    ...(client ? [] : adminOffers(point, id)),
  ];
  const extras = [
    ...usual.slice(MAX_FIRST),
    ...faults.filter(({ isExtra }) => isExtra),
    ...sideOffers(point, id),
    ...timerOffers(point, state),
  ];
  return [...usual.slice(0, MAX_FIRST), ...extras.map(asExtra)];
}
