import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { escapeXml } from '../../src/core/base/xml.ts';
import { pathOfRoute } from '../../src/core/scenario/link/page-path.ts';
import { pageHtml, pageRoutes, readPage } from '../../src/node/site/pages.ts';
import { protocolIds } from '../../src/protocols/registry.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { withNames } from '../../src/story/names.ts';
import { ourFailures } from '../../src/teach/lesson/our-failures.ts';
import { shownMoment } from '../../src/tell/moment-at.ts';
import { counter } from '../support/counter.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf, whole } from './run.ts';

const checked = counter();
const site = { template: readFileSync('index.html', 'utf8'), base: 'https://example.org/lab/' };
const routes = await pageRoutes();
const addressOf = (route: string) => site.base + pathOfRoute(route);
const addresses = new Set(routes.map(addressOf));
const pageAt = async (route: string) => present(await readPage(route), route);

function topicOf(route: string): string | undefined {
  const failure = ourFailures.find(({ id }) => route === `#/failure/${id}`);
  return failure?.topic ?? route.split('/').find((name) => protocolIds.includes(name));
}

function linksIn(html: string, route: string): string[] {
  return [...html.matchAll(/<a href="([^"#]*)/g)]
    .map(([, href]) => new URL(href, addressOf(route)).href)
    .filter((address) => address.startsWith('https://example.org/'));
}

const ids = labProtocols.map(({ id }) => id);
const isWhole = ids.length === protocolIds.length;
const tested = routes
  .filter((route) => ids.includes(topicOf(route) ?? ids[0]))
  .filter((route, index) => isWhole || index % 8 === 0 || ids.some((id) => route === `#/topic/${id}`));

describe('a static page', () => {
  const links = new Map<string, readonly string[]>();

  it.each(tested)('%s has its words, tags and figure, and links that lead somewhere', async (route) => {
    const page = await pageAt(route);
    const html = pageHtml(page, site);
    links.set(addressOf(route), linksIn(html, route));
    expect(linksIn(html, route).filter((address) => !addresses.has(address))).toEqual([]);
    expect(html.match(/<h1>[^<]/g)).toHaveLength(1);
    expect(page.description).toMatch(/^.{10,700}$/);
    expect(html).toContain(`<link rel="canonical" href="${addressOf(route)}">`);
    expect(html.match(/<style|<script(?![^>]* src=)|="[^"]*\b(?:NaN|undefined)\b/)?.[0]).toBeUndefined();
    expect(html.length).toBeLessThan(600_000);
    if (page.run === undefined) return;
    checked.add('figures');
    expect(html.match(/<div class="\w+"><svg.*?<\/div>/gs)?.map((svg) => svg.includes('<text'))).toEqual([
      true,
      true,
      true,
    ]);
    if (page.kind !== 'lesson' && page.kind !== 'failure') return;
    const { simulation, at, lesson } = page.run;
    // The page's own sentence is about the past, and a later moment may have the same words.
    const shown = atOnce(shownMoment(simulation, at));
    expect(shown?.at ?? 0).toBeLessThanOrEqual(at);
    const later = moments(simulation)
      .filter((moment) => moment.at > at && moment.text !== shown?.text)
      .map(({ text }) => text);
    const answers = lesson?.steps.flatMap(({ question }) => question?.reason || []) ?? [];
    expect([...later, ...answers].filter((text) => html.includes(escapeXml(withNames(simulation, text))))).toEqual([]);
  });

  it.runIf(isWhole)('is reached from the front page by plain links', () => {
    const reached = new Set([site.base]);
    for (const address of reached) for (const link of links.get(address) ?? []) reached.add(link);
    // Only links from outside lead to the old address of the changelog.
    expect([...addresses].filter((address) => !reached.has(address))).toEqual([
      addressOf('#/manual/corrected-results'),
    ]);
  });

  it('exists only for what is ready', async () => {
    expect(addresses.size).toBe(routes.length);
    for (const route of ['#/topic/assets', '#/raft/none', '#/manual/dev', '#/raft/start-up/more'])
      expect(await readPage(route)).toBeUndefined();
  });

  it('keeps titles, notes and names as text', async () => {
    const text = '"><x-y>$&</title><body>';
    const { scenario, protocol } = scenarioOf('raft duration=1s');
    const simulation = whole({ ...scenario, names: { S1: '<x-y>' } }, protocol);
    const link = { route: '#/topics', title: text, text };
    const lead = [{ heading: text, text, markup: `S1 ${text}`, items: [text, link] }];
    const run = { simulation, figure: undefined, at: 0 };
    const html = pageHtml(
      { route: '#/a/b', kind: 'run', title: text, description: text, parent: link, run, lead, parts: [] },
      site,
    );
    expect(html).not.toContain('<x-y');
    for (const tag of ['og:title', 'description']) expect(html).toContain(`"${tag}" content="${escapeXml(text)}">`);
    expect(html).toContain(`<h1>${escapeXml(text)}</h1>`);
  });
});

checked.atLeast({ figures: 5 });
