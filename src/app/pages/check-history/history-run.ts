/** The open history and the results of its checks so far, as state for the page. */

import { proxy } from 'comlink';
import type { Run } from '../../../interop/find-runs.ts';
import type { HistoryOptions } from '../../../interop/histories/history-content.ts';
import { connectWorker } from '../../../scheduling/worker.ts';
import { noteNotUtf8 } from '../../../store/not-utf8.ts';
import { createJob } from '../../base/workers/job.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { HistoryApi, HistoryFindings } from './history-worker.ts';

interface HistoryState extends HistoryFindings {
  /** One run for a file or a text, and possibly several for a folder. */
  readonly runs: readonly Run<File>[];
  /** The run that is checked. */
  readonly run: Run<File> | undefined;
  readonly options: HistoryOptions;
}

export const useHistory = createJob<HistoryState>({
  runs: [],
  run: undefined,
  options: {},
  history: undefined,
  verdicts: {},
  levels: {},
  possibleInitial: undefined,
  sessions: [],
  progress: undefined,
});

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
  const { runs, run, options } = { ...useHistory.getState(), ...change };
  if (run === undefined) return;
  void useHistory.start(async (signal, report) => {
    report({ runs, run, options });
    const call = connectWorker<HistoryApi, Partial<HistoryFindings>>(startWorker('history'), {
      signal,
      onProgress: report,
    });
    const problem = await call((api) => api.checkRun(run, options, proxy(noteNotUtf8)));
    if (problem !== undefined) throw new Error(problem);
  });
}
