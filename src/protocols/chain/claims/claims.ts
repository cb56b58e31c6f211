/** What chain replication promises, in the order of the paper. */

import { rateOf, whileClocksAgree } from '../../../core/check/clock-premise.ts';
import { linearizabilityMonitor } from '../../../core/check/monitor.ts';
import { versionOf } from '../../../core/rules/rule.ts';
import type { LiveWorld } from '../../../core/sim/define.ts';
import { isController } from '../algorithm/configuration.ts';
import { isTimedOut } from '../algorithm/control.ts';
import { earlierWrites } from '../algorithm/initial.ts';
import { leaseOf } from '../algorithm/state.ts';
import { inProcessRequests, oneChain, updatePropagation } from './chain.ts';
import { acknowledgedSurvives } from './client.ts';

const linearizable = whileClocksAgree(
  linearizabilityMonitor('van Renesse, Schneider: Chain Replication, 2004, §2; Gray and Cheriton 1989 (leases)', {
    claim:
      'Clients see one up-to-date copy: every operation takes effect at one moment between its call and its answer. Nothing is promised if a slow clock makes a lease last too long.',
    earlier: earlierWrites,
  }),
  leaseOutlives,
  'The clock of a server is so slow that its lease can last too long: from here on nothing is promised.',
);

export const chainMonitors = [oneChain, updatePropagation, inProcessRequests, acknowledgedSurvives, linearizable];

/** A server answers reads under a lease by its own clock, which must be over when the control plane gives it up by its own. */
function leaseOutlives(world: LiveWorld): boolean {
  const timeout = Number(world.option('detectAfter'));
  const lease = leaseOf({ lease: Number(world.option('lease')), detectAfter: timeout });
  const rates = (controls: boolean) =>
    world.processes.filter((process) => isController(process) === controls).map((process) => rateOf(world, process));
  const silence = (lease * Math.max(...rates(true))) / Math.min(...rates(false));
  // A rule that waits longer allows more drift. One that waits less is no excuse.
  const { definition } = isTimedOut;
  return [definition.is, world.rules[definition.id]].every((text) =>
    versionOf(definition, text).evaluate({ silence, timeout, lease }),
  );
}
