/** The guide's code compiles, because it is code of the protocols: each block names its file and leaves lines out by `// …`. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(resolve(import.meta.dirname, '..', path), 'utf8');
const blocks = [...read('docs/dev/adding-a-protocol.md').matchAll(/^```tsx?\n(?:\/\/ (\S+)\n)?(.*?)^```/gms)].map(
  ([, file = 'a file that it does not name', code = '']) => ({ file, code }),
);

it('the guide shows code', () => {
  expect(blocks.length).toBeGreaterThan(5);
});

it.each(blocks)('the guide quotes $file as it is', ({ file, code }) => {
  let rest = read(`src/protocols/${file}`);
  for (const excerpt of code.split(/^ *\/\/ …\n/m)) {
    expect(rest).toContain(excerpt);
    rest = rest.slice(rest.indexOf(excerpt) + excerpt.length);
  }
});
