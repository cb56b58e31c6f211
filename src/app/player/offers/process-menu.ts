/** What the panel of a process offers. */
import { timeOut } from '#strings/popover.ts';
import type { ProcessState } from '../../../core/sim/world.ts';
import type { EditPoint, Offer } from './offer.ts';
import { adminOffers, requestOffers } from './request-offers.ts';
import { serverRequestOffers } from './server-request-offers.ts';
import { sideOffers } from './side-offers.ts';
import { promptOffers, rareFaultOffers, timerOffers, usualFaultOffers } from './target-offers.ts';

/** What the process can be asked to do. It comes first in the panel. */
export function processRequests(point: EditPoint, state: ProcessState): readonly Offer[] {
  const { id, client } = state;
  const isWrite = ({ edit }: Offer) => Number(edit(point.scenario).workload.at(-1)?.op === 'write');
  return [
    ...promptOffers(point, state).map((offer) => ({ ...offer, keepsMenu: true })),
    ...(client ? requestOffers : serverRequestOffers)(point, id).toSorted((a, b) => isWrite(b) - isWrite(a)),
    ...(client ? [] : adminOffers(point, id)),
  ];
}

/** The faults that have no place in the row. */
export function processFaults(point: EditPoint, state: ProcessState): readonly Offer[] {
  const timers = timerOffers(point, state);
  const inRow = timeoutAmong(timers, state);
  return [...rareFaultOffers(point, state), ...sideOffers(point, state.id), ...timers.filter((one) => one !== inRow)];
}

/** What a process offers first: the usual faults, and a server's timeout if one is running. */
export function firstOffers(point: EditPoint, state: ProcessState): readonly Offer[] {
  const timeout = timeoutAmong(timerOffers(point, state), state);
  return [...usualFaultOffers(point, state), ...(timeout ? [{ ...timeout, title: timeOut }] : [])];
}

function timeoutAmong(timers: readonly Offer[], { client }: ProcessState): Offer | undefined {
  return timers.find(({ fault }) => !client && fault?.kind === 'trigger' && /timeout/i.test(fault.timer));
}
