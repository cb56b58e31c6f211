/** The chain as an onlooker sees it, for sentences and figures. */

import { clientIn } from '../../common/retries.ts';
import { undecidedValues } from '../../raft/algorithm/embedded.ts';
import { type Operation, type ProcessId, stateOf, type Trace, type World } from '../../toolkit.ts';
import {
  type Configuration,
  chainOf,
  parseConfiguration,
  predecessorOf,
  UNCONFIGURED,
} from '../algorithm/configuration.ts';
import { type ControlState, controlPlane } from '../algorithm/control-plane.ts';
import { type Query, stepsIn, type Update } from '../algorithm/messages.ts';
import { hasLease, takesReads } from '../algorithm/reads.ts';
import { serverIn, serverOf } from '../algorithm/server.ts';
import { inProcess, type ServerState } from '../algorithm/state.ts';

/** The latest chain that the control plane has decided. Servers may know one that it has forgotten. */
export function decidedChain({ processes }: World): Configuration {
  const decided = processes.flatMap(({ status, snapshot }) => {
    const state = stateOf(controlPlane, snapshot);
    return state === undefined || (status === 'crashed' && state.member !== null) ? [] : [state.configuration];
  });
  const known = processes.flatMap(({ snapshot }) => serverOf(snapshot)?.configuration ?? []);
  return [...decided, ...known].reduce((latest, one) => (one.epoch > latest.epoch ? one : latest), UNCONFIGURED);
}

/** A newer chain in the controller's log, not yet known to be agreed. */
export function proposedChain({ member, configuration }: ControlState): readonly ProcessId[] | undefined {
  const proposals = member === null ? [] : undecidedValues(member).map(parseConfiguration);
  const next = proposals.find(({ epoch }) => epoch > configuration.epoch);
  return next && chainOf(next);
}

/** The first announcement of another chain for the same epoch. */
export function rivalOf(configuration: Configuration, past: Trace) {
  return stepsIn('configure', past).find(
    ({ detail }) => detail.epoch === configuration.epoch && detail.chain.join() !== chainOf(configuration).join(),
  );
}

/** The dirty updates of its predecessor that a server has passed over. */
export function skippedBy({ self, configuration, skippedTo, history }: ServerState, world: World): readonly Update[] {
  const before = skippedTo > 0 && serverIn(world, predecessorOf(configuration, self.id));
  if (!before) return [];
  const stored = new Set(history.slice(0).map(({ seq }) => seq));
  return inProcess(before).filter(({ seq }) => seq <= skippedTo && !stored.has(seq));
}

/** The acknowledged writes that a server lacks. */
export function lostWrites(server: ServerState | undefined, { operations }: Trace): readonly Operation[] {
  if (server === undefined) return [];
  const kept = new Set(server.history.slice(0).map(({ client, key, value }) => `${client} ${key}=${value}`));
  return operations.filter(
    ({ op, status, client, key, value }) => op === 'write' && status === 'ok' && !kept.has(`${client} ${key}=${value}`),
  );
}

/** Its lease is over, and that keeps it from answering reads. */
export function lacksLease(state: ServerState, now: number): boolean {
  return takesReads(state) && now >= state.leaseUntil && !hasLease(state, { now });
}

/** A query that was lost stays in `asking` after its client has gone elsewhere. */
export function openQueries({ asking }: ServerState, world: World): readonly Query[] {
  return asking.filter(({ client, request }) => {
    const reader = clientIn(world, client);
    return reader?.current && reader.request === request && reader.tries === 1;
  });
}
