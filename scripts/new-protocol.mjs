// `npm run new-protocol NAME`: copies `scripts/scaffold` under that name, and registers it as a draft.

import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..');
const [name] = process.argv.slice(2);
if (name === undefined || !/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(name))
  end('usage: npm run new-protocol NAME, in lower case with hyphens');
const folder = join(root, 'src/protocols', name);
const registry = join(root, 'src/protocols/registry.ts');
if (existsSync(folder)) end(`src/protocols/${name} is there already`);
if (name === 'custom' || readFileSync(registry, 'utf8').includes(`'${name}'`))
  end(`the name ${name} is taken: see src/protocols/registry.ts`);

const title = `${name.charAt(0).toUpperCase()}${name.slice(1)}`.replaceAll('-', ' ');
cpSync(join(root, 'scripts/scaffold'), folder, { recursive: true });
for (const file of readdirSync(folder, { recursive: true }).filter((one) => one.includes('.')))
  rewrite(join(folder, file), (text) =>
    text.replace('my-protocol', name).replace('My protocol', title).replaceAll('../../src/protocols/', '../'),
  );
rewrite(registry, (text) =>
  text.replace(/(const drafts\b.* = \[)(\]?)/, (_, start, close) => `${start}'${name}'${close || ', '}`),
);
spawnSync('npx', ['biome', 'format', '--write', registry], { cwd: root });
process.stdout.write(`Edit it:  src/protocols/${name}/index.ts (docs/dev/adding-a-protocol.md)
See it:   npm run dev, then #/${name}/first-run
Check it: npm run test:protocol ${name}
`);

function rewrite(file, change) {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}

function end(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}
