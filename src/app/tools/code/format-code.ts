/** The Format command. It is a single undo step and preserves the caret's position in the code. */

import { isolateHistory } from '@codemirror/commands';
import type { EditorView } from '@codemirror/view';
import * as strings from '#strings/code.ts';
import { type CallWorker, connectWorker } from '../../../scheduling/worker.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import { session } from '../../document/session/session.ts';
import type { FormatApi, FormatRequest, FormatResult } from './format-worker.ts';

/** Started on first use, and kept. */
let callWorker: CallWorker<FormatApi> | undefined;

export async function formatCode(view: EditorView): Promise<void> {
  const { doc, selection } = view.state;
  const answer = await askWorker({ code: doc.toString(), cursor: selection.main.head });
  if (typeof answer === 'string') return session.tell(answer);
  // Discard the result if the user has kept typing or closed the editor.
  if (view.state.doc !== doc || !view.dom.isConnected || answer.changes.length === 0) return;
  view.dispatch({
    changes: answer.changes,
    selection: { anchor: answer.cursor },
    userEvent: 'input.format',
    annotations: isolateHistory.of('full'),
  });
}

/** A string is an error message. */
async function askWorker(written: FormatRequest): Promise<FormatResult | string> {
  callWorker ??= connectWorker(startWorker('format'));
  try {
    return (await callWorker((api) => api.layOut(written))) ?? strings.codeWithErrorsIsNotFormatted;
  } catch {
    callWorker = undefined;
    return strings.theFormatterWasNotFetched;
  }
}
