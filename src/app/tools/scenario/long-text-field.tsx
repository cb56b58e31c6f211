/** The editor for a scenario of hundreds of lines. It renders only the lines in view. */
import { history, historyKeymap, standardKeymap } from '@codemirror/commands';
import { searchKeymap } from '@codemirror/search';
import { Compartment, Transaction } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  keymap,
  lineNumbers,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { theme } from '../../base/controls/editor-theme.ts';
import { multilineInput, setCode, showProblems } from '../../base/controls/text-editor.ts';
import styles from './scenario-panel.module.css';
import { STAGED_PART } from './staged-parts.ts';
import { attributesOf, type FieldProps, type TextFieldProps } from './text-field-props.ts';

const attributes = new Compartment();

const staged = new MatchDecorator({ regexp: STAGED_PART, decoration: Decoration.mark({ class: styles.staged ?? '' }) });
const highlighting = ViewPlugin.define(
  (view) => ({
    marks: staged.createDeco(view),
    update(update: ViewUpdate) {
      if (update.docChanged || update.viewportChanged) this.marks = staged.createDeco(view);
    },
  }),
  { decorations: ({ marks }) => marks },
);

/** `focused`: it replaces a field that had the focus. */
export function LongTextField({ text, problems, focused, ...props }: FieldProps & { readonly focused: boolean }) {
  const parent = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView>();
  const hadProblems = useRef(false);
  const onChange = useEffectEvent(props.onChange);
  const onApply = useEffectEvent(props.onApply);
  const onCaret = useEffectEvent(props.onCaret);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `text` and `focused` are only initial values
  useEffect(() => {
    const editor = new EditorView({ doc: text, extensions: extensionsOf({ onChange, onApply, onCaret }) });
    parent.current?.append(editor.dom);
    if (focused) editor.focus();
    setView(editor);
    return () => editor.destroy();
  }, []);
  useLayoutEffect(() => {
    if (view !== undefined && view.state.doc.toString() !== text) setCode(view, text);
  }, [view, text]);
  useEffect(() => {
    // Reconfiguring is slow, so it is skipped if there were and are no problems.
    if (view === undefined || (problems.length === 0 && !hadProblems.current)) return;
    hadProblems.current = problems.length > 0;
    view.dispatch({ effects: attributes.reconfigure(contentAttributesFor(problems)) });
    showProblems(view, problems, 1);
  }, [view, problems]);
  return <div ref={parent} className={`${styles.editor} ${styles.long}`} />;
}

function contentAttributesFor(problems: TextFieldProps['problems']) {
  return EditorView.contentAttributes.of({ ...attributesOf(problems), tabindex: '0' });
}

function extensionsOf({ onChange, onApply, onCaret }: Pick<FieldProps, 'onCaret' | 'onChange' | 'onApply'>) {
  const apply = () => {
    onApply();
    return true;
  };
  return [
    lineNumbers(),
    history(),
    multilineInput,
    theme,
    highlighting,
    EditorView.updateListener.of(({ selectionSet, state, view }) => {
      const replace = (from: number, to: number, insert: string) => {
        view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length } });
        view.focus();
      };
      if (selectionSet) onCaret({ field: view.contentDOM, at: state.selection.main.head, replace });
    }),
    attributes.of(contentAttributesFor([])),
    keymap.of([{ key: 'Mod-Enter', run: apply }, ...searchKeymap, ...historyKeymap, ...standardKeymap]),
    EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      // Update synchronously: a delayed `text` prop would overwrite the next keystroke.
      if (docChanged && !transactions.some((one) => one.annotation(Transaction.remote)))
        flushSync(() => onChange(state.doc.toString()));
    }),
  ];
}
