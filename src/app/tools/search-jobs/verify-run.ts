/** Runs the model checker on workers, and holds its state for the dialog. */

import { transfer } from 'comlink';
import { create } from 'zustand';
import type { Attempt, BudgetReport } from '../../../analysis/verify/growing.ts';
import type { StateGraph } from '../../../analysis/verify/state-graph.ts';
import { type CallWorker, connectWorker } from '../../../scheduling/worker.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import { failureText } from './explore-run.ts';
import type { ExploreResult } from './explore-worker.ts';
import type { VerifyApi, VerifyProgress, VerifyRequest } from './verify-worker.ts';

export interface VerifyState {
  /** `stopped`: by the user, or because the random search has found a run. */
  readonly phase: 'idle' | 'running' | 'ended' | 'stopped' | 'failed';
  readonly states: number;
  /** All states up to this depth have been checked. */
  readonly depth: number;
  /** Of the budget with the found run, or else the largest that is complete, or else the last that was tried. */
  readonly report: BudgetReport | undefined;
  /** Why no larger budget is complete. */
  readonly ranOutOf: Attempt['ranOutOf'];
  readonly result: ExploreResult | undefined;
  /** The whole state graph, if it is small. */
  readonly graph: StateGraph | undefined;
  readonly message: string;
}

const IDLE: VerifyState = {
  phase: 'idle',
  states: 0,
  depth: 0,
  report: undefined,
  ranOutOf: undefined,
  result: undefined,
  graph: undefined,
  message: '',
};

export const useVerify = create<VerifyState>(() => IDLE);

/** More workers would only wait for each other. */
const MAX_WORKERS = 8;

/** The leader outlives its search, because the dialog can ask it for runs to the states of the graph. */
let current: { readonly callLeader: CallWorker<VerifyApi>; readonly stop: () => void } | undefined;

/** Ends any search, and forgets its answer. */
export function resetVerify(): void {
  current?.stop();
  useVerify.setState(IDLE);
}

/** Replaces a running search. */
export async function startVerify(request: VerifyRequest): Promise<void> {
  resetVerify();
  useVerify.setState({ phase: 'running' });
  const onProgress = (progress: VerifyProgress) => useVerify.setState(progress);
  const connect = ({ signal }: AbortController) => {
    return connectWorker<VerifyApi, VerifyProgress>(startWorker('verify'), { signal, onProgress });
  };
  const [leader, helpers] = [new AbortController(), new AbortController()];
  const callLeader = connect(leader);
  current = { callLeader, stop: () => leader.abort() };
  leader.signal.addEventListener('abort', () => helpers.abort());

  // Beside growing budgets, the random search has the other cores.
  const helperCount = request.growsWithin ? 0 : Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS) - 1;
  const channels = Array.from({ length: helperCount }, () => new MessageChannel());
  const helping = channels.map(({ port2 }) => connect(helpers)((api) => api.help(request, transfer(port2, [port2]))));
  const ports = channels.map(({ port1 }) => port1);
  try {
    // A failed helper ends the search: the leader would wait for it until the time is over.
    const outcome = await Promise.race([callLeader((api) => api.verify(request, transfer(ports, ports))), ...helping]);
    useVerify.setState({ ...outcome, phase: 'ended' });
    helpers.abort();
  } catch (error) {
    if (leader.signal.aborted) return;
    leader.abort();
    useVerify.setState({ phase: 'failed', message: failureText(error) });
  }
}

/** Asks for a run that reaches a state of the graph. */
export async function openState(state: number, open: (text: string, at: number) => void): Promise<void> {
  const search = current;
  try {
    const run = await search?.callLeader((api) => api.runToState(state));
    if (run !== undefined) open(run.text, run.at);
  } catch (error) {
    if (search === current) useVerify.setState({ phase: 'failed', message: failureText(error) });
  }
}

/** Stops a running search. The states of a finished one can still be opened. */
export function cancelVerify(): void {
  if (useVerify.getState().phase !== 'running') return;
  current?.stop();
  useVerify.setState({ phase: 'stopped' });
}
