/** Time stands still while a menu is open, so the code and the worker that will answer the press start then. */

import '../../../story/answer/answer.ts';
import { session } from '../../document/session/session.ts';
import { ask } from '../background/ask.ts';
import { isLarge } from '../background/use-answer.ts';
import { isShortRun } from '../map/short-run.ts';
import './after-edit.ts';

export async function prepareAnswer(signal: AbortSignal): Promise<void> {
  const { simulation, recording } = session.getState();
  if (recording === undefined && isLarge(simulation) && isShortRun(simulation))
    await ask(simulation, 'answer', undefined, { signal });
}
