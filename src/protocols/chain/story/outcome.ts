/** How a run ended for the clients of a chain. */

import { count, roundedLength } from '../../../core/base/words.ts';
import { type EndedRun, type OutcomeTelling, operationJobs, type World } from '../../../core/sim/define.ts';
import { headOf } from '../algorithm/configuration.ts';
import { serverIn } from '../algorithm/server.ts';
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
    return { result: 'harm', text: `${fault} at ${head}, the head of the chain.`, phrases: { fault } };
  }
  const longest = jobs.reduce(
    (most, { operation, until = 0 }) => Math.max(most, until - (operation?.invoke ?? until)),
    0,
  );
  const reads = jobs.filter(({ input }) => input.op === 'read').length;
  const settled = 'Every request was answered';
  const cost =
    scenario.protocol === 'craq' && reads > 0
      ? `${count(reads, 'read')} needed ${count(trace.steps('query').length, 'question')} to the tail`
      : `The slowest took ${roundedLength(longest)}`;
  return { result: 'fine', text: `${settled}. ${cost}.`, phrases: { settled } };
}
