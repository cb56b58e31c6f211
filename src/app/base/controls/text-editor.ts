/** Shared by the code editor and the long-scenario editor. It imports no language mode: loading one blocks the page. */
import { isolateHistory } from '@codemirror/commands';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { Problem } from '../../../core/base/result.ts';
import { adoptEditorStyles } from './adopted-styles.ts';

adoptEditorStyles();

/**
 * Inserts multi-line input, such as dictation, through the editor instead of the browser. When CodeMirror 6.44 reads it
 * back from the DOM, it loses the line break next to lines that it has not rendered.
 */
export const multilineInput = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || !data?.includes('\n')) return false;
    view.dispatch(view.state.replaceSelection(data), { scrollIntoView: true, userEvent: 'input' });
    return true;
  },
});

/** Applies a change from outside the editor, such as the page's undo. Replaces only the range that differs. */
export function setCode(view: EditorView, code: string): void {
  const now = view.state.doc.toString();
  let from = 0;
  while (from < now.length && from < code.length && now[from] === code[from]) from += 1;
  let [to, end] = [now.length, code.length];
  while (to > from && end > from && now[to - 1] === code[end - 1]) [to, end] = [to - 1, end - 1];
  view.dispatch({
    changes: { from, to, insert: code.slice(from, end) },
    // Make this a separate step in the editor's undo history.
    annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
  });
}

/** Underlines the lines with problems. The code starts at the scenario's `firstLine`; earlier lines are skipped. */
export function showProblems(view: EditorView, problems: readonly Problem[], firstLine: number): void {
  const { doc } = view.state;
  const diagnostics = problems.flatMap(({ line, message }): Diagnostic[] => {
    const number = (line ?? 0) - firstLine + 1;
    if (number < 1 || number > doc.lines) return [];
    const { from, to, text } = doc.line(number);
    return [{ from: from + (text.length - text.trimStart().length), to, severity: 'error', message }];
  });
  view.dispatch(setDiagnostics(view.state, diagnostics));
}
