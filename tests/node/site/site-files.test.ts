import { lexer } from 'marked';
import { describe, expect, it } from 'vitest';
import { pathOfRoute } from '../../../src/core/scenario/link/page-path.ts';
import { openScenario } from '../../../src/node/api/open-scenario.ts';
import { runScenario } from '../../../src/node/api/simulate.ts';
import { readBaseAddress } from '../../../src/node/site/base-address.ts';
import { llmsText } from '../../../src/node/site/llms-text.ts';
import { previewPicture } from '../../../src/node/site/page-preview.ts';
import { pageRoutes, readPage } from '../../../src/node/site/pages.ts';
import { pageFile, siteFile } from '../../../src/node/site/site-files.ts';
import { makeSite } from '../../../src/node/site/site-threads.ts';
import { expected } from '../../../src/prose/example-kind.ts';

const base = 'https://example.org/lab/';
const site = { base, template: '<html><body>' };
const pageAt = async (route: string) => (await readPage(route)) ?? expect.unreachable();

describe('the base', () => {
  it.each([base, 'example.org/lab', ' HTTPS://Example.org/lab ', `${base}/`, `${base}index.html?lang=es#/topics`])(
    'may be typed as %s',
    (typed) => expect(readBaseAddress(typed)).toBe(base),
  );

  it('has no TLS on this computer', () => expect(readBaseAddress('localhost:4173')).toBe('http://localhost:4173/'));

  it.each(['', 'lab', './lab', 'https://', 'https:///lab', 'file:///lab', 'https://a:b@example.org', `${base}a.html`])(
    'is not "%s"',
    (typed) => expect(() => readBaseAddress(typed)).toThrow(/^base /),
  );
});

describe('a preview', () => {
  it.each(['', 'cap/', 'lesson/raft/figure-8/', 'manual/'])('of /%s has its size and all its glyphs', async (path) => {
    const { content, warning } = (await siteFile(`${path}preview.png`, site)) ?? expect.unreachable();
    const png = Buffer.from(content);
    expect([png.readUInt32BE(16), png.readUInt32BE(20), warning]).toEqual([1200, 630, undefined]);
  });

  it('tells the key moment of a run', async () => {
    expect((await previewPicture(await pageAt('#/raft/leader-crashes'))).title).toContain('leader of term 2');
  });

  it('of a topic has no sentence, because own runs share it', async () => {
    expect((await previewPicture(await pageAt('#/topic/raft'))).title).toBe('Raft');
  });

  it('reports a missing glyph', async () => {
    const { warning } = await pageFile({ ...(await pageAt('#/manual')), title: '<中>' }, 'preview.png', site);
    expect(warning).toBe('warning: manual/preview.png: the fonts lack "中" (U+4E2D)');
  });
});

// A thread cannot load TypeScript, so this needs the built tests, as `npm test` runs them.
it.skipIf(String(makeSite).includes('__vite_ssr'))('makes the same files in threads as one by one', async () => {
  const counts: number[] = [];
  const files = await makeSite(['#/manual', '#/fencing/figure-8-5'], site, (done) => counts.push(done));
  expect([files.length, counts]).toEqual([6, [0, 1, 2]]);
  for (const { name, content } of files)
    expect(String(content), name).toBe(String((await siteFile(name, site))?.content));
});

it('lists every page in the sitemap', async () => {
  const text = String((await siteFile('sitemap.xml', { ...site, base: `${base}a&b/` }))?.content);
  expect(text).toContain(`<loc>${base}a&amp;b/raft/leader-crashes/</loc>`);
  expect(text.match(/<loc>/g)).toHaveLength((await pageRoutes()).length);
});

describe('llms.txt', () => {
  const text = llmsText(base);

  it('is short, and in ASCII', () => expect(text).toMatch(/^[ -~\n]{1,10000}$/));

  it('has a title, a summary, text without headings, and then only sections that list links', () => {
    const blocks = lexer(text).filter(({ type }) => type !== 'space');
    const kindOf = ({ type, depth, items }) => {
      if (type === 'heading') return `h${depth}`;
      if (type === 'list' && items.every((item) => /^\[[^\]]+\]\(https:\S+\)(: .+)?$/.test(item.text))) return 'links';
      return type === 'blockquote' ? 'summary' : 'text';
    };
    expect(blocks.map(kindOf).join(' ')).toMatch(/^h1 summary( text)+( h2 links)+$/);
  });

  it('has scenarios and links that run, and break only what they say', async () => {
    const examples = text.match(/(?<=```\w+\n)[^`]+(?=\n```)/g) ?? [];
    expect(examples.length).toBeGreaterThan(3);
    expect(examples.at(-1)).toContain(`${base}#v1/`);
    for (const example of examples) {
      const opened = await openScenario(example, ({ message }) => expect.unreachable(message));
      const broken = runScenario(opened, undefined).verdicts.filter(({ holds }) => holds === false);
      expect(broken.map(({ claim }) => claim)).toEqual(expected(example, 'breaks'));
    }
  });

  it('names only pages that exist', async () => {
    const pages = (await pageRoutes()).map((route) => base + pathOfRoute(route));
    expect(text.match(/(?<=\]\()[^)]+|https:[^\s)`#]*\//g)?.filter((address) => !pages.includes(address))).toEqual([]);
  });
});
