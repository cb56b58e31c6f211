/** Reads the open log again with other hints, remembers them, and undoes that. */
import { create } from 'zustand';
import * as strings from '#strings/plain-log.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { LogHints, PlainLog } from '../../../interop/logs/plain/plain-log.ts';
import { plainStore } from './current-log.ts';
import { importLog, problemsText } from './import-log.ts';
import { hasHints, rememberHints } from './remembered-hints.ts';

interface Hinting {
  readonly files: readonly File[];
  /** The hints before each change. */
  readonly earlier: readonly LogHints[];
  readonly reading: AbortController | undefined;
  readonly status: string;
}

export const useHinting = create<Hinting>(() => ({ files: [], earlier: [], reading: undefined, status: '' }));

/** Call it for every log that opens. One with clocks takes no hints. */
export function resetHinting(log: PlainLog | undefined, files: readonly File[]): void {
  useHinting.getState().reading?.abort();
  useHinting.setState({
    files,
    earlier: [],
    reading: undefined,
    status: log && hasHints(log.hints) ? strings.remembered : '',
  });
}

export function changeHints(log: PlainLog, hints: LogHints): void {
  if (isSame(hints, log.hints)) useHinting.setState({ status: strings.hintChangesNothing });
  else void readWith(hints, [...useHinting.getState().earlier, log.hints], log);
}

export function undoHint(): void {
  const { earlier } = useHinting.getState();
  const hints = earlier.at(-1);
  if (hints !== undefined) void readWith(hints, earlier.slice(0, -1));
}

/** Hints with which the log cannot be read change nothing. */
async function readWith(hints: LogHints, earlier: readonly LogHints[], before?: PlainLog): Promise<void> {
  const { files, reading: running } = useHinting.getState();
  if (running !== undefined) return;
  const reading = new AbortController();
  useHinting.setState({ reading, status: strings.reading });
  const answer = await importLog({ files, hints, ignoresClocks: true }, reading.signal);
  if (answer === undefined) return;
  const { log } = answer;
  useHinting.setState({ reading: undefined, status: log.ok ? '' : problemsText(log.error) });
  if (!log.ok || !('hints' in log.value)) return;
  useHinting.setState({ earlier, status: before && looksTheSame(before, log.value) ? strings.hintChangesNothing : '' });
  rememberHints(log.value.shape, hints);
  plainStore.replace(log.value);
}

function looksTheSame(before: PlainLog, after: PlainLog): boolean {
  const lookOf = ({ rules, executions }: PlainLog) => [
    rules.filter(({ meaning }) => meaning === 'time' || meaning === 'term'),
    executions.map(({ hosts, roles, lane }) => [hosts, roles, lane.join()]),
  ];
  return isSame(lookOf(before), lookOf(after));
}
