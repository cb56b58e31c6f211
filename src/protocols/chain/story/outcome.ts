/** How a run ended for the clients of a chain. */

import { say, type Words } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { countStaleReads } from '../../common/store-work.ts';
import type { EndedRun, OutcomeTelling, Risk, World } from '../../toolkit.ts';
import { count, joined, longestWait, operationJobs, roundedLength, statesIn } from '../../toolkit.ts';
import { headOf, isController } from '../algorithm/configuration.ts';
import { isTimedOut } from '../algorithm/control.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { serverIn } from '../algorithm/server.ts';
import type { ServerState } from '../algorithm/state.ts';
import { SLOW_CLOCK } from '../claims/claims.ts';
import { decidedChain, lostWrites } from './onlooker.ts';

const LONG_LEASE: Risk = {
  text: 'With this much clock drift a lease outlasts the failure timeout, so a removed server can answer reads with old values.',
  damage: 'outdated-read',
};

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, scenario, verdicts } = run;
  // Two chains have two heads. The broken claim says that.
  if (verdicts.some(({ claim, holds }) => claim === 'one-chain-an-epoch' && holds === false)) return undefined;
  const jobs = operationJobs(run);
  if (jobs.length === 0) return { result: 'open', text: 'No client has sent a request.' };
  const head = headOf(decidedChain(world));
  const lost = lostWrites(serverIn(world, head), trace).length;
  if (lost > 0) {
    const fault = say`${count(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} missing`;
    return { result: 'allowed', text: say`<fault>${fault}</fault> at ${head}, the head of the chain.` };
  }
  const reads = jobs.filter(({ input }) => input.op === 'read').length;
  const mayMiss = reads > 0 && reads < jobs.length && removesLiveServer(run);
  const risk = mayMiss && verdicts.some(({ message }) => message === SLOW_CLOCK) ? LONG_LEASE : undefined;
  if (verdicts.every(({ holds }) => holds !== false)) {
    const damage = tellRepeat(serverIn(world, head)) || tellHaste(world, run);
    if (damage !== '') return { result: 'allowed', text: damage };
    const stale = tellStaleReads(run);
    if (stale !== '') return { result: 'allowed', text: joined([stale, risk?.text]), risk };
  }
  const cost =
    scenario.protocol === 'craq' && reads > 0
      ? say`${count(reads, 'read')} needed ${count(trace.steps('query').length, 'question')} to the tail`
      : say`The slowest took ${roundedLength(longestWait(jobs))}`;
  return {
    result: 'fine',
    text: say`<settled>Every request was answered</settled>. ${cost}.`,
    risk: risk ?? (reads < jobs.length ? riskOfWipe(run) : undefined),
  };
}

function riskOfWipe(run: EndedRun): Risk | undefined {
  const { processes } = run.scenario;
  const wiped = processes.find((id) => wipedAt(run, id) >= 0 && (isController(id) || isNearHead(id, run)));
  // A replicated control plane still has the chain in its other logs.
  if (wiped === undefined || (isController(wiped) && processes.filter(isController).length > 1)) return undefined;
  return {
    text: isController(wiped)
      ? say`${wiped} lost its disk. A control plane that forgets its last chain can announce two chains for one epoch.`
      : say`${wiped} lost its disk. If it becomes the head before it has its data back, acknowledged writes are lost.`,
  };
}

/** With a slow clock no claim judges the reads. */
function tellStaleReads({ trace }: EndedRun): Words {
  const stale = countStaleReads(trace);
  return stale > 0 ? say`${count(stale, 'read')} returned an outdated value.` : '';
}

function tellRepeat(head: ServerState | undefined): Words {
  const requests = new Set<string>();
  const again = head?.history
    .slice(0)
    .find(({ client, request }) => requests.size === requests.add(`${client} ${request}`).size);
  return again ? say`The chain has applied one write of ${again.client} to ${again.key} more than once.` : '';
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

function removesLiveServer({ scenario, trace }: EndedRun): boolean {
  const neverCrashes = (id: string) => !scenario.faults.some((fault) => fault.kind === 'crash' && fault.process === id);
  const live = scenario.processes.filter((id) => !isController(id) && neverCrashes(id));
  return stepsIn('configure', trace).some(({ detail }) => live.some((id) => !detail.chain.includes(id)));
}

/** When it lost its disk it had data, and at most one server stood before it. */
function isNearHead(process: string, run: EndedRun): boolean {
  const isBefore = ({ at }: { readonly at: number }) => at <= wipedAt(run, process);
  const chain = stepsIn('configure', run.trace, { process }).findLast(isBefore)?.detail.chain ?? [];
  return chain.slice(0, 2).includes(process) && stepsIn('update', run.trace, { process }).some(isBefore);
}
