/** `npm run translate -- fr`: brings a language's files in line with English, and says what is left to do. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { protocolIds } from '../../src/protocols/registry.ts';
import { check } from './check.ts';
import { readEntries, updated, withMoved } from './entries.ts';
import { expectedTexts, wholeFileOf } from './expected.ts';
import { filesIn, readText, STRINGS, sourceOf } from './folders.ts';

/** `added`: ids of protocols, and names of lessons. `showsEnglish`: beside finished translations too. */
export function update(language: string, added: readonly string[], showsEnglish: boolean): string {
  const unknown = added.find((name) => !protocolIds.includes(name) && wholeFileOf(name) === undefined);
  if (unknown !== undefined) throw new Error(`"${unknown}" is neither a protocol nor a lesson`);
  const expected = expectedTexts(language, added);
  const isExpected = (path: string, key: string) => expected.get(path)?.some((text) => text.key === key);
  const surplus = filesIn(join(STRINGS, language))
    .filter((path) => path.endsWith('.json'))
    .flatMap((path) => [...readEntries(language, path)].filter(([key]) => !isExpected(path, key)));
  for (const [path, texts] of expected) {
    const entries = withMoved(texts, readEntries(language, path), surplus);
    write(language, path, `${JSON.stringify(updated(texts, entries, showsEnglish), null, 2)}\n`);
  }
  for (const path of added.flatMap((name) => wholeFileOf(name) ?? []))
    if (readText(join(STRINGS, language, path)) === undefined)
      write(language, path, `# translates: nothing yet\n${readText(sourceOf(path))}`);
  const problems = check(language);
  const missing = problems.filter(({ kind }) => kind === 'missing');
  const others = problems.filter(({ kind }) => kind !== 'missing').map(({ kind, text }) => `${kind}: ${text}`);
  return [`${language}: ${missing.length} texts to translate; search for "message": ""`, ...others].join('\n');
}

function write(language: string, path: string, text: string): void {
  const file = join(STRINGS, language, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
