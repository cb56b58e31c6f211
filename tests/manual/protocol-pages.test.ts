import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { escaped } from '../../scripts/manual/markdown.ts';
import { protocolPages } from '../../scripts/manual/protocol-pages.ts';
import { published } from '../../src/protocols/catalog.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { galleryRun } from '../support/gallery-run.ts';

const DOCS = join(import.meta.dirname, '../../docs');

it('the pages about the protocols are up to date: `npm run manual` writes them', () => {
  const files = ['protocols.md', ...readdirSync(join(DOCS, 'protocols')).map((file) => `protocols/${file}`)];
  const written = files.map((file) => [file, readFileSync(join(DOCS, file), 'utf8').replaceAll('\r\n', '\n')]);
  expect(Object.fromEntries(written)).toEqual(Object.fromEntries(protocolPages(galleryRun)));
}, 180_000); // it runs the whole gallery

it('a protocol’s page lists every difference that its topic does', () => {
  const all = published.flatMap(({ id }) => topicFiles.get(id).differs.map((text) => [id, text]));
  expect(all).not.toEqual([]);
  for (const [id, text] of all)
    expect(readFileSync(join(DOCS, `protocols/${id}.md`), 'utf8'), id).toContain(`- ${escaped(text)}`);
});
