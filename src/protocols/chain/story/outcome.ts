/** How a run ended for the clients of a chain. */

import { count, roundedLength } from '../../../core/base/words.ts';
import {
  type EndedRun,
  longestWait,
  type OutcomeTelling,
  operationJobs,
  statesIn,
  type World,
} from '../../../core/sim/define.ts';
import { countStaleReads } from '../../common/store-work.ts';
import { headOf } from '../algorithm/configuration.ts';
import { isTimedOut } from '../algorithm/control.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { serverIn } from '../algorithm/server.ts';
import type { ServerState } from '../algorithm/state.ts';
import { decidedChain, lostWrites } from './onlooker.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, scenario, verdicts } = run;
  // Two chains have two heads. The broken claim says that.
  if (verdicts.some(({ claim, holds }) => claim === 'one-chain-an-epoch' && holds === false)) return undefined;
  const jobs = operationJobs(run);
  if (jobs.length === 0) return { result: 'open', text: 'No client has sent a request.' };
  const head = headOf(decidedChain(world));
  const lost = lostWrites(serverIn(world, head), trace).length;
  if (lost > 0) {
    const fault = `${count(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} missing`;
    return { result: 'allowed', text: `${fault} at ${head}, the head of the chain.`, phrases: { fault } };
  }
  const damage = tellRepeat(serverIn(world, head)) || tellHaste(world, run) || tellStaleReads(run);
  if (damage !== '' && verdicts.every(({ holds }) => holds !== false)) return { result: 'allowed', text: damage };
  const reads = jobs.filter(({ input }) => input.op === 'read').length;
  const settled = 'Every request was answered';
  const cost =
    scenario.protocol === 'craq' && reads > 0
      ? `${count(reads, 'read')} needed ${count(trace.steps('query').length, 'question')} to the tail`
      : `The slowest took ${roundedLength(longestWait(jobs))}`;
  return { result: 'fine', text: `${settled}. ${cost}.`, phrases: { settled } };
}

/** With a slow clock no claim judges the reads. */
function tellStaleReads({ trace }: EndedRun): string {
  const stale = countStaleReads(trace);
  return stale > 0 ? `${count(stale, 'read')} returned an outdated value.` : '';
}

function tellRepeat(head: ServerState | undefined): string {
  const requests = new Set<string>();
  const again = head?.history
    .slice(0)
    .find(({ client, request }) => requests.size === requests.add(`${client} ${request}`).size);
  return again ? `The chain has applied one write of ${again.client} to ${again.key} more than once.` : '';
}

/** A rule that waits less than the failure timeout has changed the chain before any fault. */
function tellHaste(world: World, { trace, scenario }: EndedRun): string {
  const isHasty = statesIn(controlPlane, world).some((state) =>
    isTimedOut(state, { silence: state.options.detectAfter }),
  );
  const removal = isHasty && stepsIn('configure', trace).find(({ detail }) => detail.epoch > 1);
  return removal && scenario.faults.every(({ at }) => at > removal.at)
    ? 'The control plane took a server out of the chain although none had failed.'
    : '';
}
