/** Runs the model checker on one worker per core, and holds its state for the dialog. */

import { transfer } from 'comlink';
import { create } from 'zustand';
import type { Coverage } from '../../analysis/verify/coverage.ts';
import type { Progress } from '../../analysis/verify/search.ts';
import type { StateGraph } from '../../analysis/verify/state-graph.ts';
import { type CallWorker, connectWorker } from '../../scheduling/worker.ts';
import { failureText } from '../explore/explore-run.ts';
import type { ExploreResult } from '../explore/explore-worker.ts';
import { startWorker } from '../worker/start-worker.ts';
import type { VerifyApi, VerifyRequest } from './verify-worker.ts';

export interface VerifyState {
  /** `limit`: the time or the number of states ran out; `stopped`: by the user. */
  readonly phase: 'idle' | 'running' | 'found' | 'complete' | 'limit' | 'stopped' | 'failed';
  readonly states: number;
  /** All states up to this depth have been checked. */
  readonly depth: number;
  /** States per second. */
  readonly rate: number;
  /** Set when the search ends. */
  readonly coverage: Coverage | undefined;
  readonly result: ExploreResult | undefined;
  /** States by level; empty until the search is over. */
  readonly levels: readonly number[];
  /** The whole state graph, if it is small. */
  readonly graph: StateGraph | undefined;
  readonly message: string;
}

const IDLE: VerifyState = {
  phase: 'idle',
  states: 0,
  depth: 0,
  rate: 0,
  coverage: undefined,
  result: undefined,
  levels: [],
  graph: undefined,
  message: '',
};

export const useVerify = create<VerifyState>(() => IDLE);

/** More workers would only wait for each other. */
const MAX_WORKERS = 8;

/** The leader outlives its search, because the dialog can ask it for runs to the states of the graph. */
let current: { readonly callLeader: CallWorker<VerifyApi>; readonly stop: () => void } | undefined;

/** Replaces a running search. */
export async function startVerify(request: VerifyRequest): Promise<void> {
  current?.stop();
  useVerify.setState({ ...IDLE, phase: 'running' });
  const start = performance.now();
  const onProgress = ({ states, depth }: Progress) =>
    useVerify.setState({ states, depth, rate: (states * 1000) / Math.max(performance.now() - start, 1) });
  const connect = ({ signal }: AbortController) => {
    return connectWorker<VerifyApi, Progress>(startWorker('verify'), { signal, onProgress });
  };
  const [leader, helpers] = [new AbortController(), new AbortController()];
  const callLeader = connect(leader);
  current = { callLeader, stop: () => leader.abort() };
  leader.signal.addEventListener('abort', () => helpers.abort());

  const helperCount = Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS) - 1;
  const channels = Array.from({ length: helperCount }, () => new MessageChannel());
  const helping = channels.map(({ port2 }) => connect(helpers)((api) => api.help(request, transfer(port2, [port2]))));
  const ports = channels.map(({ port1 }) => port1);
  try {
    // A failed helper ends the search: the leader would wait for it until the time is over.
    useVerify.setState(
      await Promise.race([callLeader((api) => api.verify(request, transfer(ports, ports))), ...helping]),
    );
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
