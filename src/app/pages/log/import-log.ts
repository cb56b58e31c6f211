/** Reads a log in a worker, with a timeout for when it makes no progress. */

import { proxy } from 'comlink';
import * as strings from '#strings/import.ts';
import { fail, type Problem } from '../../../core/base/result.ts';
import { STALL_TIMEOUT_MS } from '../../../interop/logs/imported-log.ts';
import { connectWorker } from '../../../scheduling/worker.ts';
import { problemText } from '../../../store/in-english.ts';
import { noteNotUtf8 } from '../../../store/not-utf8.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { ImportAnswer, ImportApi, ImportRequest } from './import-worker.ts';

/** `onProgress` gets a number from 0 to 1. Resolves to undefined if cancelled. */
export async function importLog(
  request: ImportRequest,
  signal: AbortSignal,
  onProgress?: (share: number) => void,
): Promise<ImportAnswer | undefined> {
  const controller = new AbortController();
  const end = () => controller.abort();
  signal.addEventListener('abort', end);
  let watchdog = setTimeout(end, STALL_TIMEOUT_MS);
  const call = connectWorker<ImportApi, number>(startWorker('import'), {
    signal: controller.signal,
    onProgress: (share) => {
      clearTimeout(watchdog);
      watchdog = setTimeout(end, STALL_TIMEOUT_MS);
      onProgress?.(share);
    },
  });
  try {
    return await call((api) => api.read(request, proxy(noteNotUtf8)));
  } catch (error) {
    if (signal.aborted) return undefined;
    const reason = (error instanceof Error && error.message) || strings.noWorker;
    const message = controller.signal.aborted ? strings.stalled(STALL_TIMEOUT_MS / 1000) : strings.logNotRead(reason);
    return { log: fail([{ path: '', message }]) };
  } finally {
    clearTimeout(watchdog);
    end();
  }
}

export function problemsText(problems: readonly Problem[]): string {
  return problems.map(sentenceOf).join(' ');
}

function sentenceOf(problem: Problem): string {
  // The message itself names the field it is about.
  const text = problemText({ ...problem, path: '' });
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}
