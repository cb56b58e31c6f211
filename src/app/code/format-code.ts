/** *Format*: one step of the editor's undo, and the caret stays where it was in the code. */

import { isolateHistory } from '@codemirror/commands';
import type { EditorView } from '@codemirror/view';
import * as strings from '#strings/code.ts';
import { tellMissing } from '../../views/ui/missing.ts';
import { session } from '../shell/session.ts';
import type { Layout, Written } from './format-worker.ts';

/** Fetched when first asked for, and kept. */
let worker: Worker | undefined;

export async function formatCode(view: EditorView): Promise<void> {
  const { doc, selection } = view.state;
  const answer = await askWorker({ code: doc.toString(), cursor: selection.main.head });
  if (typeof answer === 'string') return session.tell(answer);
  // Somebody typed on, or left the editor.
  if (view.state.doc !== doc || !view.dom.isConnected || answer.changes.length === 0) return;
  view.dispatch({
    changes: answer.changes,
    selection: { anchor: answer.cursor },
    userEvent: 'input.format',
    annotations: isolateHistory.of('full'),
  });
}

/** A text says why there is no answer. */
function askWorker(written: Written): Promise<Layout | string> {
  worker ??= new Worker(new URL('./format-worker.ts', import.meta.url), { type: 'module' });
  const asked = worker;
  const { port1: mine, port2: its } = new MessageChannel();
  return new Promise((answer) => {
    mine.onmessage = ({ data }: MessageEvent<Layout | undefined>) =>
      answer(data ?? strings.codeWithErrorsIsNotFormatted);
    asked.onerror = () => {
      worker = undefined;
      answer(strings.theFormatterWasNotFetched);
      tellMissing();
    };
    asked.postMessage(written, [its]);
  });
}
