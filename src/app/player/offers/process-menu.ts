/** The actions in the popover of a process. */
import { noTimeout, timeOut } from '#strings/popover.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { ProcessState } from '../../../core/sim/world.ts';
import { withNames } from '../../../story/names.ts';
import type { EditPoint, Offer } from './offer.ts';
import { adminOffers, requestOffers } from './request-offers.ts';
import { serverRequestOffers } from './server-request-offers.ts';
import { sideOffers } from './side-offers.ts';
import { ownTimers, promptOffers, rareFaultOffers, timerOffers, usualFaultOffers } from './target-offers.ts';

/** The requests and prompts for the process. They come first in its panel. */
export function processRequests(point: EditPoint, state: ProcessState): readonly Offer[] {
  const { id, client } = state;
  const isWrite = ({ edit }: Offer) => Number(edit(point.scenario).workload.at(-1)?.op === 'write');
  return [
    ...promptOffers(point, state).map((offer) => ({ ...offer, keepsMenu: true })),
    ...(client ? requestOffers : serverRequestOffers)(point, id).toSorted((a, b) => isWrite(b) - isWrite(a)),
    ...(client ? [] : adminOffers(point, id)),
  ];
}

/** The faults that are not among the popover's first buttons (`firstOffers`). */
export function processFaults(point: EditPoint, state: ProcessState): readonly Offer[] {
  const timers = timerOffers(point, state);
  const inRow = timeoutAmong(timers, state);
  return [...rareFaultOffers(point, state), ...sideOffers(point, state.id), ...timers.filter((one) => one !== inRow)];
}

const TIMEOUT = /timeout/i;

/**
 * The popover's first buttons: the usual faults and, for a server, firing its timeout. While no timeout is running,
 * that button stays in place but is disabled.
 */
export function firstOffers(point: EditPoint, state: ProcessState): readonly Offer[] {
  const usual = usualFaultOffers(point, state);
  if (state.client || !ownTimers(point, state).some((name) => TIMEOUT.test(name))) return usual;
  const running = timeoutAmong(timerOffers(point, state), state);
  const none = {
    label: timeOut,
    edit: (scenario: Scenario) => scenario,
    obstacle: noTimeout(withNames(point, state.id)),
  };
  return [...usual, { ...(running ?? none), title: timeOut }];
}

function timeoutAmong(timers: readonly Offer[], { client }: ProcessState): Offer | undefined {
  return timers.find(({ fault }) => !client && fault?.kind === 'trigger' && TIMEOUT.test(fault.timer));
}
