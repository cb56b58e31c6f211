/**
 * CodeMirror puts its styles in a <style> element, which the Content Security Policy forbids (scripts/security.ts). If
 * the root has no head, as in a shadow tree, it uses an adopted style sheet instead. So we pass it a stand-in for the
 * document that has no head.
 */
import { StyleModule } from 'style-mod';

const headless = {
  ownerDocument: document,
  get adoptedStyleSheets() {
    return [...document.adoptedStyleSheets];
  },
  set adoptedStyleSheets(sheets: CSSStyleSheet[]) {
    document.adoptedStyleSheets = sheets;
  },
};

/** Call this before creating the first editor. */
export function adoptEditorStyles(): void {
  const { mount } = StyleModule;
  StyleModule.mount = (root, modules, options) =>
    // The cast is safe: `mount` reads only the properties that `headless` has.
    mount.call(StyleModule, root === document ? (headless as unknown as Document) : root, modules, options);
}
