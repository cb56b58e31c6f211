/** The page's words come from files of texts, so that none stays English unnoticed. */
import { readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parseAst } from 'vite';
import { expect, it } from 'vitest';
import { readText, SRC } from '../../scripts/languages/folders.ts';

/** Calls whose texts only a programmer reads. */
const UNSEEN =
  /^(?:assert|present|valueOrThrow|Error|warn|error|matchMedia|useMediaQuery|querySelector(?:All)?|closest|startsWith)$/;
/** Calls, attributes and properties whose texts are shown, however short. */
const SHOWN = /^(?:tell|nextNotice|undoEntryOf|edit|editAt|revise|aria-label|alt|title)$/;
/** Three words in a row, or two that begin a sentence. */
const PROSE = /\b[a-z]{2,} [a-z]+ [a-z]{2,}\b|\b[A-Z][a-z]* [a-z]{2,}\b/;
/** The core's English sentences. `src/store/in-english.ts` has them with their mark. */
const UNMARKED = ['formatProblem', 'limitMet'];

const EXCEPTIONS = {
  'app/base/controls/editor-theme.ts': 'CSS',
  'app/pages/grading/grade-page.tsx': 'a sample name',
  'app/pages/log/import-dialog.tsx': 'a sample log',
  'app/pages/programs/drop-zone.tsx': 'a shell command',
  'app/player/controls/place-fault.ts': 'scenario text',
  'app/tools/code/completions.ts': 'marked with inEnglish',
  'app/tools/code/take-code.ts': 'the name of a claim',
  'app/tools/goals/examples.ts': 'scenario text',
  'app/tools/goals/log-field.tsx': 'ids of changes',
  'app/tools/site-search/entries.ts': 'search terms',
  'app/tools/site-search/terms.ts': 'search terms',
  'store/in-english.ts': 'adds the mark',
  'store/session/time-region.ts': 'labels of a picture in the docs',
};

function englishIn(node, isShown = false): readonly string[] {
  if (!(node instanceof Object) || node.type === 'TSLiteralType') return [];
  if (node.type === 'ImportSpecifier') return UNMARKED.filter((name) => name === node.imported.name);
  const callee = node.callee?.name ?? node.callee?.property?.name;
  if (UNSEEN.test(callee ?? '')) return [];
  const text = node.type === 'TemplateElement' ? node.value.raw : node.value;
  if (typeof text === 'string')
    return (isShown || node.type === 'JSXText' ? /(?<!&)\b[a-z]{4}/i : PROSE).test(text) ? [text] : [];
  const passesOn = Array.isArray(node) || /^(?:Conditional|Logical|TemplateLiteral|JSXExpression)/.test(node.type);
  const shows = passesOn ? isShown : SHOWN.test(callee ?? node.name?.name ?? node.key?.name ?? node.key?.value ?? '');
  return Object.entries(node).flatMap(([part, child]) => englishIn(child, shows && part !== 'key'));
}

it('the page has no English outside its files of texts', () => {
  const files = readdirSync(SRC, { recursive: true })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => /^(?:app|store|views)\/.*\.tsx?$/.test(path));
  const found = files.flatMap((path) => {
    const texts = englishIn(parseAst(readText(join(SRC, path)), { lang: path.endsWith('x') ? 'tsx' : 'ts' }));
    return texts.length === 0 ? [] : [[path, EXCEPTIONS[path] ?? texts]];
  });
  expect(Object.fromEntries(found)).toEqual(EXCEPTIONS);
});

it.each([
  "const text = label + '. Run recomputed from '",
  "session.edit(change, 'rename')",
  "nextNotice(notice, isBack ? 'Undone' : label)",
  '<p>Saved</p>',
  '<p aria-label="Code" />',
  "import { limitMet } from './limit-met.ts'",
])('finds the English in %s', (code) => {
  expect(englishIn(parseAst(code, { lang: 'tsx' }))).toHaveLength(1);
});
