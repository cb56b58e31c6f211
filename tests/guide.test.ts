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

it('CI leaves protocols out of no law but those about the lab, and cases out of no law about claims', () => {
  const aboutLab = read('docs/dev/laws.md').split('| The lab must |')[1].split('\n\n')[0];
  const aboutClaims = ['kernel', 'promises', 'single-faults', 'walks', 'wipes', 'initial', 'claims', 'mistakes'];
  const lawsUsing = (name: RegExp) => files.filter((file) => name.test(read(`tests/laws/${file}`))).map(lawOf);
  const [onFewProtocols, onFewCases] = [/\blabProtocols\b/, /\b(sampled|IS_SAMPLE)\b/].map(lawsUsing);
  expect(Math.min(onFewProtocols.length, onFewCases.length)).toBeGreaterThan(0);
  expect(onFewProtocols.filter((law) => !aboutLab.includes(`\`${law}\``))).toEqual([]);
  expect(aboutClaims.filter((law) => onFewCases.includes(law) || !files.map(lawOf).includes(law))).toEqual([]);
});
