/** Time stands still while a menu is open, so the code and the worker that will answer the press start then. */

import '../../../story/answer/answer.ts';
import { session } from '../../document/session/session.ts';
import { ask } from '../background/ask.ts';
import { suitsWorker } from '../background/use-answer.ts';
import './after-edit.ts';

export async function prepareAnswer(signal: AbortSignal): Promise<void> {
  const { simulation, recording } = session.getState();
  if (recording === undefined && suitsWorker(simulation)) await ask(simulation, 'answer', undefined, { signal });
}
