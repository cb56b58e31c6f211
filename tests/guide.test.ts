/** The pages on adding a protocol agree with the scaffold and the laws. */
import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';

const ROOT = resolve(import.meta.dirname, '..');
const read = (path: string) => readFileSync(resolve(ROOT, path), 'utf8').replaceAll('\r\n', '\n');

const rows = [...read('docs/dev/laws.md').matchAll(/^\|([^|]*)\|(?:.*\|)? (`.*`) \|$/gm)].map(([, part, laws]) => ({
  part: part.trim(),
  laws: laws.match(/[\w-]+/g),
}));
const files = readdirSync(resolve(ROOT, 'tests/laws'), { recursive: true }).filter((file) => /\.tsx?$/.test(file));
const lawOf = (file: string) => /^[\w-]+/.exec(file)[0];

it('the guide shows the whole scaffold but its imports', () => {
  const guide = read('docs/dev/adding-a-protocol.md');
  expect(guide).toContain(read('scripts/scaffold/index.ts').replace(/^import .*?;\n\n/s, ''));
  expect(guide).toContain(read('scripts/scaffold/runs/01-first-run.scenario'));
});

it('docs/dev/laws.md lists exactly the laws that there are', () => {
  const laws = files.filter((file) => file.includes('.test.')).map(lawOf);
  expect(new Set(rows.flatMap((row) => row.laws))).toEqual(new Set(laws));
});

it('docs/dev/laws.md lists a law that spares drafts under the part that binds them', () => {
  for (const file of files) {
    const parts = rows.filter(({ laws }) => laws.includes(lawOf(file))).map(({ part }) => part);
    const code = read(`tests/laws/${file}`);
    for (const [, part] of code.matchAll(/isBoundBy\('(\w+)'/g)) expect(parts, file).toContain(`\`${part}\``);
    expect(parts.includes('Been published'), file).toBe(code.includes('isPublished'));
  }
});
