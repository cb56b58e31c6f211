/** Reads a log in a worker, so that the page stays responsive and a slow regular expression can be stopped. */
import { expose, transfer } from 'comlink';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import type { ImportedExecution, ImportedLog, LogFormat } from '../../../interop/logs/imported-log.ts';
import { joinLogs, readLog } from '../../../interop/logs/shiviz-log.ts';
import { reportProgress } from '../../../scheduling/worker.ts';
import { readFile } from '../../../store/read-file.ts';

export interface ImportRequest {
  /** They are concatenated. */
  readonly sources: readonly (string | File)[];
  readonly format: Partial<LogFormat>;
}

const api = { read };
export type ImportApi = typeof api;
expose(api);

/** Reports its progress as a number from 0 to 1. */
async function read({ sources, format }: ImportRequest): Promise<Result<ImportedLog>> {
  const texts: string[] = [];
  for (const source of sources) {
    const text = typeof source === 'string' ? ok(source) : await readFile(source);
    if (!text.ok) return fail([{ path: '', message: text.error }]);
    texts.push(text.value);
  }
  const reading = readLog(joinLogs(texts), format);
  for (;;) {
    const { done, value } = reading.next();
    if (done === true) return transfer(value, value.ok ? value.value.executions.flatMap(buffersOf) : []);
    reportProgress(value);
  }
}

/** Columns move to the page without being copied. */
function buffersOf(execution: ImportedExecution): Transferable[] {
  return Object.values(execution).flatMap((column: unknown) =>
    column instanceof Int32Array || column instanceof Uint8Array ? [column.buffer as ArrayBuffer] : [],
  );
}
