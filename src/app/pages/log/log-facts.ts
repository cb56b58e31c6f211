/** A summary of an imported log: its size, and anything that the import skipped or inferred. */
import * as strings from '#strings/log.ts';
import type { ImportedExecution, ImportedLog } from '../../../interop/logs/imported-log.ts';

export function logFacts({ unread }: Pick<ImportedLog, 'unread'>, execution: ImportedExecution): readonly string[] {
  const { hosts, length, arrows, undetermined, completed, firstCompleted, missingCounts, repeatedCounts } = execution;
  const facts = [strings.hosts(hosts.length), strings.countEvents(length), strings.messages(arrows)];
  if (undetermined > 0) facts.push(strings.withoutArrows(undetermined));
  if (completed > 0) facts.push(strings.incompleteClocks(completed, Number(firstCompleted)));
  if (missingCounts.count > 0) facts.push(strings.countsMissing(missingCounts.count, missingCounts.first));
  if (repeatedCounts.count > 0) facts.push(strings.countsRepeated(repeatedCounts.count, repeatedCounts.first));
  if (unread.count > 0) facts.push(strings.linesNotRead(unread.count, Number(unread.first)));
  return facts;
}
