/** `src/strings/en` has only the texts of the page and of shared code (docs/dev/translating.md). */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { SRC } from '../scripts/languages/folders.ts';

const IMPORT = /import (?:\* as (\w+)|\{([^}]*)\}) from '#strings\/([^']+)'/g;

/** `scene.ts: countOf` */
function textsUsedBy(code: string): readonly string[] {
  return [...code.matchAll(IMPORT)].flatMap(([, namespace, names, file]) => {
    const used = namespace
      ? code.match(new RegExp(`(?<=\\b${namespace}\\.)\\w+`, 'g'))
      : names.match(/(?<!\bas )\b(?!as\b)\w+/g);
    return (used ?? []).filter((name) => name !== 'ts').map((name) => `${file}: ${name}`);
  });
}

it('a text that only one protocol uses is in that protocol’s folder', () => {
  const users = new Map<string, Set<string>>();
  for (const path of readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((one) => /\.tsx?$/.test(one))) {
    const user = /^protocols\/(?!common\/)[^/]+\//.exec(path.replaceAll('\\', '/'))?.[0] ?? 'shared';
    for (const text of textsUsedBy(readFileSync(join(SRC, path), 'utf8')))
      users.set(text, (users.get(text) ?? new Set<string>()).add(user));
  }
  expect(users.size).toBeGreaterThan(900);
  const misplaced = [...users].filter(([, all]) => all.size === 1 && !all.has('shared'));
  expect(misplaced.map(([text, [folder]]) => `${text} belongs in src/${folder}`)).toEqual([]);
});
