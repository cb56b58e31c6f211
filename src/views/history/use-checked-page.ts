/** The part of a run's history that is drawn, with its verdict: a short one is checked at once, a long one in a worker. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/history.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { HistoryVerdict } from '../../core/check/verdict.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { EarlierWrite, Operation } from '../../core/model/trace/trace-event.ts';
import { type CheckedPage, isHeavy, pageAround, quickCheck } from '../../draw/history/checked-page.ts';
import { useTask } from '../../scheduling/use-task.ts';
import { connectWorker } from '../../scheduling/worker.ts';
import type { CheckApi } from './check-worker.ts';

/** The debounce delay for a history that is still growing or being edited, in real ms. */
const SETTLED_MS = 300;

/** `all`: the whole history. While a short history is checked, the previous one is returned with its own verdict. */
export function useCheckedPage(
  latest: readonly Operation[],
  at: TrueTime,
  earlier: readonly EarlierWrite[],
): CheckedPage & { readonly all: typeof latest } {
  const { last } = useTask([latest], () => checking(latest, earlier), { finishFirst: () => true });
  const operations = last?.inputs[0] ?? latest;
  const isInWorker = isHeavy(operations);
  const first = pageAround(
    operations.findLastIndex(({ invoke }) => invoke <= at),
    operations.length,
  );
  const [checker, setChecker] = useState<Checker>();
  const [answer, setAnswer] = useState<{ readonly of: typeof operations; readonly page: Partial<CheckedPage> }>();
  useEffect(() => {
    if (!isInWorker) return;
    const controller = new AbortController();
    const timer = setTimeout(() => setChecker(startChecker(operations, earlier, controller.signal)), SETTLED_MS);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [operations, earlier, isInWorker]);
  useEffect(() => {
    checker?.page(first).then((page) => page && setAnswer({ of: checker.operations, page }));
  }, [checker, first]);
  return { all: operations, first, verdict: last?.value, ...(answer?.of === operations && answer.page) };
}

function* checking(
  operations: readonly Operation[],
  earlier: readonly EarlierWrite[],
): Pieces<HistoryVerdict | undefined> {
  return isHeavy(operations) ? undefined : yield* quickCheck(operations, earlier);
}

interface Checker {
  readonly operations: readonly Operation[];
  /** undefined: cancelled. */
  readonly page: (first: number) => Promise<Partial<CheckedPage> | undefined>;
}

function startChecker(
  operations: readonly Operation[],
  earlier: readonly EarlierWrite[],
  signal: AbortSignal,
): Checker {
  const worker = new Worker(new URL('./check-worker.ts', import.meta.url), { type: 'module' });
  const call = connectWorker<CheckApi>(worker, { signal });
  let excerpt: Promise<CheckedPage['excerpt']> | undefined;
  const page: Checker['page'] = async (first) => {
    excerpt ??= call((api) => api.check(operations, earlier));
    try {
      return { excerpt: await excerpt, ...(await call((api) => api.page(first))) };
    } catch {
      return signal.aborted ? undefined : { verdict: { verdict: 'undecided', message: strings.workerDidNotStart } };
    }
  };
  return { operations, page };
}
