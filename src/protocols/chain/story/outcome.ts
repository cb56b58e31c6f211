/** How a run ended for the clients of a chain. */

import { count, roundedLength } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  operationWork,
  type RunSoFar,
  type Trace,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { damageCount } from '../../common/request-words.ts';
import { countStaleReads, type Outage, serviceWork } from '../../common/store-work.ts';
import { chainOf, headOf } from '../algorithm/configuration.ts';
import { takesReads } from '../algorithm/reads.ts';
import { serverIn } from '../algorithm/server.ts';
import { decidedChain } from './decided-chain.ts';
import { tellBlockedWrites, tellGap, tellNoLease } from './work.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  const { trace, scenario } = run;
  // Two chains have two heads. The broken claim says that.
  if (scenario.flaws.includes('two-configurations') && run.verdicts.some(({ holds }) => holds === false))
    return undefined;
  const jobs = operationJobs(run);
  if (jobs.length === 0) return { result: 'open', text: 'No client has sent a request.' };
  const lost = countLostWrites(world, trace);
  if (lost > 0) {
    const fault = `${count(lost, 'acknowledged write')} ${lost === 1 ? 'is' : 'are'} missing`;
    return {
      result: 'harm',
      text: `${fault} at ${headOf(decidedChain(world))}, the head of the chain.`,
      phrases: { fault },
    };
  }
  const longest = jobs.reduce((most, { from, until = from }) => Math.max(most, until - from), 0);
  const reads = jobs.filter(({ input }) => input.op === 'read').length;
  const settled = 'Every request was answered';
  const cost =
    scenario.protocol === 'craq' && reads > 0
      ? `${count(reads, 'read')} needed ${count(trace.steps('query').length, 'question')} to the tail`
      : `The slowest took ${roundedLength(longest)}`;
  return { result: 'fine', text: `${settled}. ${cost}.`, phrases: { settled } };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), serviceWork(world, outageOf(world, run))];
}

function outageOf(world: World, { trace, scenario }: RunSoFar): Outage | undefined {
  const chain = chainOf(decidedChain(world));
  const reason = tellBlockedWrites(world);
  // The full reason rests on the original rules.
  if (reason !== '')
    return { text: 'The chain is blocked.', reason: scenario.rules ? tellGap(world, chain) || undefined : reason };
  const servers = chain.flatMap((id) => serverIn(world, id) ?? []);
  const reasons = servers.filter(takesReads).map((state) => tellNoLease(state, world));
  const isBlocked = reasons.every(Boolean) && trace.operations.some(({ op }) => op === 'read');
  return isBlocked ? { text: 'Reads are blocked.', reason: reasons.at(-1) } : undefined;
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  return [
    { name: 'The chain at the end', text: chainOf(decidedChain(world)).join(' → ') || 'not known' },
    damageCount('acknowledged writes that the head lacks', countLostWrites(world, trace)),
    damageCount('stale reads', countStaleReads(trace)),
  ];
}

function countLostWrites(world: World, { operations }: Trace): number {
  const head = serverIn(world, headOf(decidedChain(world)));
  if (head === undefined) return 0;
  const kept = new Set(head.history.slice(0).map(({ client, key, value }) => `${client} ${key}=${value}`));
  return operations.filter(
    ({ op, status, client, key, value }) => op === 'write' && status === 'ok' && !kept.has(`${client} ${key}=${value}`),
  ).length;
}
