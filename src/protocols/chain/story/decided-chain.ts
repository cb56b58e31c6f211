/** The chain as an onlooker sees it. */

import { stateOf, type World } from '../../../core/sim/define.ts';
import { type Configuration, UNCONFIGURED } from '../algorithm/configuration.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { serverOf } from '../algorithm/server.ts';

/** The latest chain that the control plane has decided. Servers may know one that it has forgotten. */
export function decidedChain({ processes }: World): Configuration {
  const decided = processes.flatMap(({ status, snapshot }) => {
    const state = stateOf(controlPlane, snapshot);
    return state === undefined || (status === 'crashed' && state.member !== null) ? [] : [state.configuration];
  });
  const known = processes.flatMap(({ snapshot }) => serverOf(snapshot)?.configuration ?? []);
  return [...decided, ...known].reduce((latest, one) => (one.epoch > latest.epoch ? one : latest), UNCONFIGURED);
}
