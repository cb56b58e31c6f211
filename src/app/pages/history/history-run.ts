/** The open history and the results of its checks so far, as state for the page. */

import { create } from 'zustand';
import * as strings from '#strings/history.ts';
import type { Run } from '../../../interop/find-runs.ts';
import type { HistoryOptions } from '../../../interop/histories/history-content.ts';
import { connectWorker, WorkerError } from '../../../scheduling/worker.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { HistoryApi, HistoryFindings } from './history-worker.ts';

interface CheckState extends HistoryFindings {
  readonly phase: 'empty' | 'reading' | 'checking' | 'done' | 'cancelled' | 'unreadable';
  /** Why it cannot be read. */
  readonly message: string;
}

interface HistoryState extends CheckState {
  /** One run for a file or a text, and possibly several for a folder. */
  readonly runs: readonly Run<File>[];
  /** The one that is checked. */
  readonly run: Run<File> | undefined;
  readonly options: HistoryOptions;
}

const UNCHECKED: CheckState = {
  phase: 'empty',
  history: undefined,
  verdicts: {},
  levels: {},
  possibleInitial: undefined,
  sessions: [],
  progress: undefined,
  message: '',
};

export const useHistory = create<HistoryState>(() => ({ ...UNCHECKED, runs: [], run: undefined, options: {} }));

let checking: AbortController | undefined;

export function checkText(text: string, name: string): void {
  const source = new File([text], name);
  checkRuns([{ name, files: [{ path: name, size: source.size, source }] }]);
}

/** Begins with the newest run: Jepsen names a run's folder by its time. The options of an earlier history are reset. */
export function checkRuns(runs: readonly Run<File>[]): void {
  const timeOf = ({ name }: Run<File>): string => /\d{8}T\d{6}[^/]*$/.exec(name)?.[0] ?? '';
  const run = runs.reduce((newest, other) => (timeOf(other) > timeOf(newest) ? other : newest));
  check({ runs, run, options: {} });
}

/** Checks again, with another run or other options. */
export function check(change: Partial<Pick<HistoryState, 'runs' | 'run' | 'options'>>): void {
  checking?.abort();
  useHistory.setState({ ...UNCHECKED, ...change, phase: 'reading' });
  const { run, options } = useHistory.getState();
  if (run === undefined) return;
  const controller = new AbortController();
  checking = controller;
  const call = connectWorker<HistoryApi, Partial<HistoryFindings>>(startWorker('history'), {
    signal: controller.signal,
    onProgress: (findings) => useHistory.setState({ ...findings, phase: 'checking' }),
  });
  const finish = (message: string | undefined) => {
    if (controller.signal.aborted) return;
    controller.abort();
    useHistory.setState(message === undefined ? { phase: 'done' } : { phase: 'unreadable', message });
  };
  call((api) => api.checkRun(run, options)).then(finish, (error) =>
    finish(error instanceof WorkerError ? strings.workerDidNotStart : String(error)),
  );
}

/** Verdicts that have arrived are kept. */
export function cancelCheck(): void {
  checking?.abort();
  if (useHistory.getState().phase === 'checking') useHistory.setState({ phase: 'cancelled', progress: undefined });
}
