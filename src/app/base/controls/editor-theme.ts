/** The CodeMirror theme. It uses the design tokens, so it serves both light and dark mode. */
import { EditorView } from '@codemirror/view';

const floating = {
  border: '1px solid var(--line)',
  borderRadius: 'var(--radius-m)',
  background: 'var(--surface)',
  color: 'var(--ink)',
  boxShadow: 'var(--shadow)',
};

export const theme = EditorView.theme({
  '&': { height: '100%', background: 'var(--surface)', color: 'var(--ink)', fontSize: '13px' },
  '&.cm-focused': { outline: '2px solid var(--accent)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'var(--font-values)', lineHeight: '1.55', fontVariantLigatures: 'none' },
  '.cm-content': { caretColor: 'var(--accent)' },
  '&.cm-focused > .cm-scroller > .cm-cursorLayer .cm-cursor': { borderLeft: '2px solid var(--accent)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    background: 'var(--accent-soft)',
  },
  '.cm-gutters': {
    background: 'var(--sunken)',
    color: 'var(--muted)',
    border: '0',
    borderRight: '1px solid var(--line)',
  },
  '.cm-activeLine, .cm-activeLineGutter': { background: 'color-mix(in srgb, var(--sunken) 60%, transparent)' },
  '.cm-activeLineGutter': { color: 'var(--ink)' },
  '.cm-handler': { background: 'var(--accent-soft)', boxShadow: 'inset 3px 0 var(--accent)' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--accent-soft)', outline: '1px solid var(--accent)' },
  '&.cm-focused .cm-nonmatchingBracket': { background: 'var(--fault-soft)' },
  '.cm-selectionMatch, .cm-searchMatch': { background: 'var(--role-seeking-soft)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--lost)',
    textUnderlineOffset: '3px',
  },
  '.cm-tooltip': { ...floating, fontFamily: 'var(--font-words)', fontSize: '13px', maxWidth: 'min(460px, 90vw)' },
  '.cm-tooltip .cm-diagnostic': { borderLeft: '3px solid var(--lost)', padding: '6px 10px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--font-values)', fontSize: '12.5px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 10px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent)', color: 'var(--on-accent)' },
  '.cm-tooltip.cm-completionInfo': { padding: '6px 10px' },
  '.cm-help': { padding: '6px 10px' },
  '.cm-help code': { fontFamily: 'var(--font-values)', fontSize: '12.5px' },
  '.cm-panels': { background: 'var(--sunken)', color: 'var(--ink)', borderColor: 'var(--line)' },
  '.cm-textfield': { border: '1px solid var(--line)', background: 'var(--surface)', color: 'var(--ink)' },
  '.cm-button': { border: '1px solid var(--line)', background: 'var(--surface)', color: 'var(--ink)' },
});
