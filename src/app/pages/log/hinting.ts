import * as strings from '#strings/plain-log.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { LogHints, PlainLog } from '../../../interop/logs/plain/plain-log.ts';
import { createJob } from '../../base/workers/job.ts';
import { plainStore } from './current-log.ts';
import { importLog, problemsText } from './import-log.ts';
import { hasHints, rememberHints } from './remembered-hints.ts';

interface Hinting {
  readonly files: readonly File[];
  /** The hints before each change. */
  readonly earlier: readonly LogHints[];
  readonly note: string;
}

export const useHinting = createJob<Hinting>({ files: [], earlier: [], note: '' });

/** Call it for every log that opens. One with clocks takes no hints. */
export function resetHinting(log: PlainLog | undefined, files: readonly File[]): void {
  useHinting.reset();
  useHinting.setState({ files, note: log && hasHints(log.hints) ? strings.remembered : '' });
}

export function changeHints(log: PlainLog, hints: LogHints): void {
  if (isSame(hints, log.hints)) useHinting.setState({ note: strings.hintChangesNothing });
  else void readWith(hints, [...useHinting.getState().earlier, log.hints], log);
}

export function undoHint(): void {
  const { earlier } = useHinting.getState();
  const hints = earlier.at(-1);
  if (hints !== undefined) void readWith(hints, earlier.slice(0, -1));
}

/** Hints with which the log cannot be read change nothing. */
async function readWith(hints: LogHints, earlier: readonly LogHints[], before?: PlainLog): Promise<void> {
  const state = useHinting.getState();
  if (state.status === 'running') return;
  await useHinting.start(async (signal, report) => {
    report({ note: strings.reading });
    const log = (await importLog({ files: state.files, hints, ignoresClocks: true }, signal))?.log;
    if (log === undefined) return;
    if (!log.ok || !('hints' in log.value)) return report({ note: log.ok ? '' : problemsText(log.error) });
    report({ earlier, note: before && looksTheSame(before, log.value) ? strings.hintChangesNothing : '' });
    rememberHints(log.value.shape, hints);
    plainStore.replace(log.value);
  }, state);
}

function looksTheSame(before: PlainLog, after: PlainLog): boolean {
  const lookOf = ({ rules, executions }: PlainLog) => [
    rules.filter(({ meaning }) => meaning === 'time' || meaning === 'term'),
    executions.map(({ hosts, roles, lane }) => [hosts, roles, lane.join()]),
  ];
  return isSame(lookOf(before), lookOf(after));
}
