/** Configures CodeMirror for editing a scenario's JavaScript code. */
import { autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import {
  bracketMatching,
  HighlightStyle,
  indentOnInput,
  LanguageSupport,
  syntaxHighlighting,
} from '@codemirror/language';
import { lintGutter } from '@codemirror/lint';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState, StateEffect, StateField, Transaction } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import * as strings from '#strings/code.ts';
import { theme } from '../../base/controls/editor-theme.ts';
import { multilineInput } from '../../base/controls/text-editor.ts';
import { completeCode, explainWord } from './completions.ts';
import { formatCode } from './format-code.ts';

export interface EditorEvents {
  readonly onChange: (code: string) => void;
  /** Called on Escape, unless Escape closes a panel or the completion list. */
  readonly onLeave: () => void;
  /** Called on Ctrl+Enter or ⌘+Enter. */
  readonly onRun: () => void;
}

/** Lines count from the top of the scenario, as in every error. */
const numbering = new Compartment();

function numberedFrom(line: number) {
  return lineNumbers({ formatNumber: (number) => String(number + line - 1) });
}

const markLine = StateEffect.define<number | undefined>();
const marked = Decoration.line({ class: 'cm-handler' });

/** The line of the handler that ran for the selected event. */
const handlerLine = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (lines, transaction) => {
    const effect = transaction.effects.find((one) => one.is(markLine));
    if (effect === undefined) return lines.map(transaction.changes);
    return effect.value === undefined ? Decoration.none : Decoration.set([marked.range(effect.value)]);
  },
  provide: (field) => EditorView.decorations.from(field),
});

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--cone-future)' },
  { tag: [tags.string, tags.special(tags.string), tags.regexp], color: 'var(--role-leading)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--role-seeking)' },
  { tag: tags.comment, color: 'var(--muted)', fontStyle: 'italic' },
  { tag: [tags.definition(tags.propertyName), tags.function(tags.variableName)], color: 'var(--accent)' },
]);

function format(view: EditorView): boolean {
  void formatCode(view);
  return true;
}

export function stateOf(code: string, firstLine: number, events: () => EditorEvents | undefined): EditorState {
  const onKey = (act: keyof Omit<EditorEvents, 'onChange'>) => () => {
    events()?.[act]();
    return true;
  };
  const leave = { key: 'Escape', run: onKey('onLeave') };
  const run = { key: 'Mod-Enter', run: onKey('onRun') };
  return EditorState.create({
    doc: code,
    extensions: [
      numbering.of(numberedFrom(firstLine)),
      lintGutter(),
      highlightActiveLineGutter(),
      highlightActiveLine(),
      history(),
      drawSelection(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      highlightSelectionMatches(),
      search({ top: true }),
      new LanguageSupport(javascriptLanguage),
      autocompletion({ override: completeCode, icons: false }),
      explainWord,
      syntaxHighlighting(colours),
      handlerLine,
      multilineInput,
      theme,
      keymap.of([
        run,
        { key: 'Shift-Alt-f', run: format },
        ...closeBracketsKeymap,
        ...completionKeymap,
        ...searchKeymap,
        ...historyKeymap,
        ...defaultKeymap.filter(({ key }) => key !== 'Escape'),
        indentWithTab,
        leave,
      ]),
      EditorView.contentAttributes.of({
        'aria-label': strings.editorName,
        tabindex: '0',
        'aria-describedby': 'code-says',
      }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged && !update.transactions.some((one) => one.annotation(Transaction.remote) === true))
          events()?.onChange(update.state.doc.toString());
      }),
    ],
  });
}

export function setFirstLine(view: EditorView, line: number): void {
  view.dispatch({ effects: numbering.reconfigure(numberedFrom(line)) });
}

/** Highlights a line of the code, counted from 1. `undefined` clears the highlight. */
export function showHandler(view: EditorView, line: number | undefined): void {
  const { doc } = view.state;
  const at = line === undefined || line > doc.lines ? undefined : doc.line(line).from;
  const effects: StateEffect<unknown>[] = [markLine.of(at)];
  if (at !== undefined) effects.push(EditorView.scrollIntoView(at, { y: 'center' }));
  view.dispatch({ effects });
}
