/** Reads a log in a worker, so that the page stays responsive and a slow regular expression can be stopped. */
import { expose, transfer } from 'comlink';
import { fail, type Result } from '../../../core/base/result.ts';
import type { LogFile, LogHints } from '../../../interop/logs/plain/plain-log.ts';
import { plainLogTooLarge } from '../../../interop/logs/plain/read-plain-log.ts';
import { shapeOf } from '../../../interop/logs/plain/shape.ts';
import { type AnyLog, type LogReading, readAnyLog, readsClocks } from '../../../interop/logs/read-any-log.ts';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';
import { inEnglish } from '../../../store/in-english.ts';
import { type NoteNotUtf8, readFile } from '../../../store/read-file.ts';

export interface ImportRequest extends LogReading {
  readonly files: readonly File[];
  /** By shape. They are used if no hints are given. */
  readonly remembered?: ReadonlyMap<string, LogHints>;
}

export interface ImportAnswer {
  readonly log: Result<AnyLog>;
  readonly hasClocks?: boolean;
  /** For reading again with hints: a browser refuses a file that has changed on disk. */
  readonly copies?: readonly File[];
}

const api = { read };
export type ImportApi = typeof api;
expose(api);

/** Reports its progress as a number from 0 to 1. */
async function read({ files: sources, remembered, ...asked }: ImportRequest, note: NoteNotUtf8): Promise<ImportAnswer> {
  const refused = plainLogTooLarge(sources.reduce((sum, { size }) => sum + size, 0));
  if (refused !== undefined) return { log: fail([{ path: '', message: inEnglish(refused) }]) };
  const files: LogFile[] = [];
  for (const source of sources) {
    const text = await readFile(source, undefined, note);
    if (!text.ok) return { log: fail([{ path: '', message: text.error }]) };
    files.push({ path: source.name, text: text.value });
    reportProgress(0);
  }
  const hasClocks = readsClocks(files, asked);
  const reading = { ...asked, ignoresClocks: !hasClocks };
  const hints = !hasClocks && remembered?.size ? remembered.get(shapeOf(files)) : undefined;
  const hinted = hints && readReporting(files, { ...reading, hints });
  // Remembered hints must not keep a log from opening.
  const log = hinted?.ok ? hinted : readReporting(files, reading);
  if (!log.ok) return { log, hasClocks };
  const copies = hasClocks || asked.hints ? [] : files.map(({ path, text }) => new File([text], path));
  return transfer({ log, hasClocks, copies }, log.value.executions.flatMap(buffersOf));
}

function readReporting(files: readonly LogFile[], asked: LogReading): Result<AnyLog> {
  const reading = readAnyLog(files, asked);
  const isDue = createProgressTimer();
  for (;;) {
    const { done, value } = reading.next();
    if (done === true) return value;
    if (isDue()) reportProgress(value);
  }
}

/** Columns move to the page without being copied. */
function buffersOf(execution: object): Transferable[] {
  return Object.values(execution).flatMap((column: unknown) =>
    column instanceof Int32Array || column instanceof Uint8Array ? [column.buffer as ArrayBuffer] : [],
  );
}
