/** Long work that the user starts and may stop, such as a search, as a store for the page. */

import { useEffect, useState } from 'react';
import { create, type StoreApi, type UseBoundStore, useStore } from 'zustand';
import { workerDidNotStart } from '#strings/job.ts';
import { WorkerError } from '../../../scheduling/worker.ts';

/** `Data` is the progress and the results so far. It stays when the job is stopped or fails. */
export type JobState<Data> = Data & {
  readonly status: 'idle' | 'running' | 'done' | 'stopped' | 'failed';
  /** Empty unless it has failed. */
  readonly error: string;
};

/** `signal` aborts when the job ends in any way. From then on, reports and errors are dropped. */
type Work<Data> = (signal: AbortSignal, report: (news: Partial<Data>) => void) => Promise<void>;

interface Job<Data> extends UseBoundStore<StoreApi<JobState<Data>>> {
  /** Cancels the work before, and begins with the initial data and `from`. Never rejects. */
  start(work: Work<Data>, from?: Partial<Data>): Promise<void>;
  stop(): void;
  /** Stops, and forgets the data. */
  reset(): void;
}

export function createJob<Data extends object>(initial: Data): Job<Data> {
  const idle: JobState<Data> = { ...initial, status: 'idle', error: '' };
  const store = create(() => idle);
  let controller: AbortController | undefined;
  const end = (status: JobState<object>['status'], error = '') => {
    controller?.abort();
    store.setState((state) => (state.status === 'running' ? { ...state, status, error } : state));
  };
  const reset = () => {
    controller?.abort();
    store.setState(idle, true);
  };
  const start = async (work: Work<Data>, from?: Partial<Data>) => {
    reset();
    controller = new AbortController();
    const { signal } = controller;
    store.setState({ ...idle, ...from, status: 'running', error: '' });
    try {
      await work(signal, (news) => signal.aborted || store.setState((state) => ({ ...state, ...news })));
      if (!signal.aborted) end('done');
    } catch (error) {
      if (!signal.aborted) end('failed', failureText(error));
    }
  };
  return Object.assign(store, { start, reset, stop: () => end('stopped') });
}

export function failureText(error: unknown): string {
  if (error instanceof WorkerError) return workerDidNotStart;
  return error instanceof Error ? error.message : String(error);
}

/** A job that belongs to a component, and stops with it. */
export function useJob<Data extends object>(initial: Data): readonly [JobState<Data>, Job<Data>] {
  const [job] = useState(() => createJob(initial));
  useEffect(() => job.stop, [job]);
  return [useStore(job), job];
}
