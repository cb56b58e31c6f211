/** Runs the model checker on workers. */

import { transfer } from 'comlink';
import type { Attempt, BudgetReport } from '../../../analysis/verify/growing.ts';
import type { StateGraph } from '../../../analysis/verify/state-graph.ts';
import { type CallWorker, connectWorker } from '../../../scheduling/worker.ts';
import { createJob, failureText, type JobState } from '../../base/workers/job.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { ExploreResult } from './explore-worker.ts';
import type { VerifyApi, VerifyProgress, VerifyRequest } from './verify-worker.ts';

interface Verified {
  readonly states: number;
  /** All states up to this depth have been checked. */
  readonly depth: number;
  /** The report on the budget with the found run, else on the largest complete one, else on the last one tried. */
  readonly report?: BudgetReport | undefined;
  /** Why no larger budget is complete. */
  readonly ranOutOf?: Attempt['ranOutOf'];
  readonly result?: ExploreResult | undefined;
  /** The whole state graph, if it is small. */
  readonly graph?: StateGraph | undefined;
  /** The leader outlives a search that is done, because it knows the runs to the states of the graph. */
  readonly callLeader?: CallWorker<VerifyApi>;
}

export type VerifyState = JobState<Verified>;

export const useVerify = createJob<Verified>({ states: 0, depth: 0 });

/** More workers would only wait for each other. */
const MAX_WORKERS = 8;

export function startVerify(request: VerifyRequest): Promise<void> {
  return useVerify.start(async (signal, report) => {
    const connect = (until: AbortSignal) =>
      connectWorker<VerifyApi, VerifyProgress>(startWorker('verify'), { signal: until, onProgress: report });
    const leader = new AbortController();
    const unsubscribe = useVerify.subscribe(
      ({ status }) => status === 'running' || status === 'done' || leader.abort(),
    );
    leader.signal.addEventListener('abort', unsubscribe);
    const callLeader = connect(leader.signal);
    // Beside growing budgets, the random search has the other cores.
    const helperCount = request.growsWithin ? 0 : Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS) - 1;
    const channels = Array.from({ length: helperCount }, () => new MessageChannel());
    const helping = channels.map(({ port2 }) => connect(signal)((api) => api.help(request, transfer(port2, [port2]))));
    const ports = channels.map(({ port1 }) => port1);
    // A failed helper ends the search: the leader would wait for it until the time is over.
    const outcome = await Promise.race([callLeader((api) => api.verify(request, transfer(ports, ports))), ...helping]);
    report({ ...outcome, callLeader });
  });
}

/** Asks for a run that reaches a state of the graph. */
export async function openState(state: number, open: (text: string, at: number) => void): Promise<void> {
  const { callLeader } = useVerify.getState();
  try {
    const run = await callLeader?.((api) => api.runToState(state));
    if (run !== undefined) open(run.text, run.at);
  } catch (error) {
    if (callLeader === useVerify.getState().callLeader)
      useVerify.setState({ status: 'failed', error: failureText(error) });
  }
}
