/** Reads a log in a worker, with a timeout for when it makes no progress. */

import * as strings from '#strings/import.ts';
import { fail, type Result } from '../../../core/base/result.ts';
import type { ImportedLog } from '../../../interop/logs/imported-log.ts';
import { tooLarge } from '../../../interop/logs/shiviz-log.ts';
import { connectWorker } from '../../../scheduling/worker.ts';
import { inEnglish } from '../../../store/in-english.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import type { ImportApi, ImportRequest } from './import-worker.ts';

/** A regular expression may backtrack forever, so a worker that reports no progress for this long is terminated. */
const STALL_TIMEOUT_MS = 8_000;

/** `onProgress` gets a number from 0 to 1. Resolves to undefined if cancelled. */
export async function importLog(
  request: ImportRequest,
  signal: AbortSignal,
  onProgress: (share: number) => void,
): Promise<Result<ImportedLog> | undefined> {
  const refused = tooLarge(request.sources.reduce((sum, source) => sum + sizeOf(source), 0));
  if (refused !== undefined) return fail([{ path: '', message: inEnglish(refused) }]);
  const controller = new AbortController();
  const end = () => controller.abort();
  signal.addEventListener('abort', end);
  let watchdog = setTimeout(end, STALL_TIMEOUT_MS);
  const call = connectWorker<ImportApi, number>(startWorker('import'), {
    signal: controller.signal,
    onProgress: (share) => {
      clearTimeout(watchdog);
      watchdog = setTimeout(end, STALL_TIMEOUT_MS);
      onProgress(share);
    },
  });
  try {
    return await call((api) => api.read(request));
  } catch (error) {
    if (signal.aborted) return undefined;
    const reason = (error instanceof Error && error.message) || strings.noWorker;
    return fail([
      {
        path: '',
        message: controller.signal.aborted ? strings.stalled(STALL_TIMEOUT_MS / 1000) : strings.logNotRead(reason),
      },
    ]);
  } finally {
    clearTimeout(watchdog);
    end();
  }
}

function sizeOf(source: string | Blob): number {
  return typeof source === 'string' ? source.length : source.size;
}
