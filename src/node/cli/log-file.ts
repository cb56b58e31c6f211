/** Opens a small log with vector clocks for a command, and says what its diagram assumes and leaves out. */
import { basename } from 'node:path';
import { ok, type Result } from '../../core/base/result.ts';
import type { ImportedExecution, ImportedLog } from '../../interop/logs/imported-log.ts';
import { logDiagram } from '../../media/log/log-diagram.ts';
import { DIAGRAM_FIGURE } from '../../story/figure-titles.ts';
import { InputError, orThrow } from '../api/input-error.ts';
import { type Opened, openText } from '../api/open-scenario.ts';
import { hintedLog } from './draw/hinted-log.ts';
import { printError } from './stderr.ts';

export async function openLog(path: string, text: string): Promise<Opened> {
  const log = await hintedLog([{ path, text }], { positionals: [], values: {}, lists: {}, afterDashes: 0 });
  const [execution, ...others] = 'hints' in log ? [] : log.executions;
  if ('hints' in log || execution === undefined || others.length > 0)
    throw new InputError(
      `${path} is a log, but not one execution with vector clocks: draw takes it, and so does the page`,
    );
  return orThrow(await openExecution(log, execution, basename(path)));
}

/** A failure is a sentence that says why the execution is not a diagram. */
export async function openExecution(
  log: ImportedLog,
  execution: ImportedExecution,
  title: string,
): Promise<Result<Opened, string>> {
  const diagram = await logDiagram(log, execution, title);
  if (!diagram.ok) return diagram;
  printError(`note: ${diagram.value.notes}`);
  return ok({ ...(await openText(diagram.value.text)), view: { view: DIAGRAM_FIGURE } });
}
