/** What the editors of code and of a long scenario share. It knows no language: to read one holds the page. */
import { isolateHistory } from '@codemirror/commands';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { Problem } from '../../base/result.ts';
import { adoptEditorStyles } from './adopted-styles.ts';

adoptEditorStyles();

/**
 * Several lines that come as one input, as from dictation, are put in by the editor and not by the browser: reading them
 * back from the page, CodeMirror 6.44 loses the line break beside the lines that it has not drawn.
 */
export const linesAtOnce = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || !data?.includes('\n')) return false;
    view.dispatch(view.state.replaceSelection(data), { scrollIntoView: true, userEvent: 'input' });
    return true;
  },
});

/** Code that was changed elsewhere, by the lab's undo or as text: only the part that differs is replaced. */
export function setCode(view: EditorView, code: string): void {
  const now = view.state.doc.toString();
  let from = 0;
  while (from < now.length && from < code.length && now[from] === code[from]) from += 1;
  let [to, end] = [now.length, code.length];
  while (to > from && end > from && now[to - 1] === code[end - 1]) [to, end] = [to - 1, end - 1];
  view.dispatch({
    changes: { from, to, insert: code.slice(from, end) },
    // The editor's own undo brings back what this replaces.
    annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
  });
}

/** `firstLine`: that of the code in the scenario; what is wrong above it is told below the editor alone. */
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
