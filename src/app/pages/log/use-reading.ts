import * as strings from '#strings/import.ts';
import type { AnyLog, LogReading } from '../../../interop/logs/read-any-log.ts';
import { logDiagram } from '../../../media/log/log-diagram.ts';
import { useJob } from '../../base/workers/job.ts';
import { openLogDiagram, useDrawnLog } from '../../document/navigation/drawn-log.ts';
import { navigate } from '../../document/open/navigate.ts';
import { currentPage } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';
import { openDialog } from '../../document/session/ui.ts';
import { logStore, plainStore } from './current-log.ts';
import { resetHinting } from './hinting.ts';
import { importLog, problemsText } from './import-log.ts';
import { rememberedHints } from './remembered-hints.ts';

interface Reading {
  /** The progress, from 0 to 1. */
  readonly share: number;
  readonly problem?: { readonly text: string; readonly hasClocks: boolean };
}

export function useLogImport() {
  const [{ status, share, problem }, job] = useJob<Reading>({ share: 0 });
  const read = (chosen: readonly File[], asked: LogReading) =>
    job.start(async (signal, report) => {
      // Use the path as the name, because the files of two processes may differ only in their folder.
      const files = chosen.map((file) => (file.webkitRelativePath ? new File([file], file.webkitRelativePath) : file));
      const request = { ...asked, files, remembered: rememberedHints() };
      const answer = await importLog(request, signal, (share) => report({ share }));
      if (answer === undefined) return;
      const { log, hasClocks = false, copies = [] } = answer;
      if (!log.ok) return report({ problem: { text: problemsText(log.error), hasClocks } });
      const name = nameOf(chosen);
      const diagram = await wholeDiagram(log.value, name);
      if (signal.aborted) return;
      keepLog(log.value, name, copies);
      if (diagram?.ok) await openLogDiagram(diagram.value);
      else showLog();
    });
  return { problem, progress: status === 'running' ? share : undefined, read, cancel: job.reset };
}

/** undefined: the log has no clocks, or several executions to choose from. */
function wholeDiagram(log: AnyLog, name: string) {
  if ('hints' in log) return undefined;
  const [only, ...others] = log.executions;
  return only === undefined || others.length > 0 ? undefined : logDiagram(log, only, name);
}

function keepLog(log: AnyLog, name: string, files: readonly File[]): void {
  useDrawnLog.setState({ lineage: undefined });
  logStore.setState({ open: undefined });
  plainStore.setState({ open: undefined });
  if ('hints' in log) plainStore.open(log, name);
  else logStore.open(log, name);
  resetHinting('hints' in log ? log : undefined, files);
}

function showLog(): void {
  openDialog(undefined);
  session.stop();
  if (currentPage().kind !== 'log') void navigate('#/log');
}

function nameOf([first, ...more]: readonly File[]): string {
  const name = first?.name ?? strings.log;
  return more.length === 0 ? name : strings.andMore(name, more.length);
}
