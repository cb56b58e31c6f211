/** The one template of all static pages. `app/base/styles/static-layout.css` lays it out as the lab would. */
import { basename } from 'node:path';
import { renderToStaticMarkup } from 'react-dom/server';
import { manual } from '#strings/manual.ts';
import * as strings from '#strings/shell.ts';
import { pathOfRoute } from '../../core/scenario/link/page-path.ts';
import { printSvg } from '../../draw/painters/svg.ts';
import { PAGE_THEME, rounded } from '../../draw/shapes.ts';
import { FONTS, textWidth } from '../../draw/text.ts';
import type { ManualPage } from '../../prose/manual-pages.ts';
import { Markdown } from '../../prose/markdown.tsx';
import { drawBlocks } from '../../prose/markup.tsx';
import { withNames } from '../../story/names.ts';
import { asPageLink } from '../../teach/page-links.ts';
import { type Html, html } from './html.ts';
import { flawsOf, type OpeningPicture, openingPicture, openingSentence, SCREENS } from './opening-picture.ts';
import type { PageLink, Part, PicturedRun, SitePage } from './site-page.ts';

const TOPICS: PageLink = { route: '#/topics', title: strings.topics };
const MANUAL: PageLink = { route: '#/manual', title: manual };

/** `root` leads from the page to the front page, e.g. `../../`. It is empty in `index.html`, whose links are hashes. */
export function pageBody(page: SitePage, root: string): Html {
  const { kind, title, parent, run, places = parent ? [parent] : [TOPICS, MANUAL] } = page;
  const heading = html`<h1>${page.manual ? manual : title}</h1>`;
  const isInHeader = kind === 'run' || kind === 'lesson';
  const partsOf = (parts: readonly Part[]): readonly Html[] => parts.map((part) => partHtml(part, page, root));
  return html`
<div id="static-page" data-kind="${kind}">
<header>
<a href="${root || './'}" aria-label="${strings.lightcone}"><svg width="22" height="22" viewBox="0 0 32 32" aria-hidden="true"><path d="M16 4 28.5 27h-25z" fill="none" stroke="var(--accent)" stroke-width="2.6" stroke-linejoin="round"/><circle cx="16" cy="19.5" r="3" fill="var(--accent)"/></svg>${strings.lightcone}</a>
<nav>${places.map((link) => linkHtml(link, root))}</nav>
${isInHeader && heading}
<p role="status">Opening Lightcone…</p>
</header>
<main tabindex="0">
${run && html`<div class="screen"><div class="lead">${!isInHeader && heading}${partsOf(page.lead)}</div>${playerHtml(run, page)}</div>`}
<div class="sheet">
${!run && html`${heading}<div class="lead">${partsOf(page.lead)}</div>`}
<div class="parts">${partsOf(page.parts)}</div>
${page.manual && manualHtml(page.manual, root)}
<p class="needs-script">To play and change runs, turn on JavaScript.</p>
</div></main>
</div>`;
}

function playerHtml(run: PicturedRun, { title, tools }: SitePage): Html {
  const sentence = openingSentence(run);
  const ems = rounded(textWidth(sentence ?? '', FONTS.caption) / FONTS.caption.size);
  const pictures = SCREENS.map(
    (screen) => html`<div class="${screen}">${svgOf(openingPicture(run, screen), title)}</div>`,
  );
  const flaws = flawsOf(run).map(({ label, text }) => html`<strong>${label}</strong> ${text} `);
  return html`<figure class="player">
${sentence !== undefined && html`<figcaption><p style="--ems: ${ems}">${sentence}</p></figcaption>`}
<div data-first-picture>${pictures}</div>
${flaws.length > 0 && html`<p class="flaw">${flaws}</p>`}
${tools}
</figure>`;
}

/** Each process gets an unseen box, which takes a press until the lab is there. */
function svgOf(picture: OpeningPicture, title: string): Html {
  const boxes = [...(picture.processes ?? [])].map(
    ([id, { x, y, width, height }]) =>
      html`<rect data-process="${id}" x="${rounded(x)}" y="${rounded(y)}" width="${rounded(width)}" height="${rounded(height)}" fill="transparent"/>`,
  );
  const svg = printSvg(picture, PAGE_THEME, picture.words ?? title);
  return html`${{ markup: svg.slice(0, svg.lastIndexOf('</svg>')) }}${boxes}</svg>`;
}

function partHtml({ heading, text, markup, keepsIds, items, drawing }: Part, { run }: SitePage, root: string): Html {
  if (!text && !markup && !items?.length) return html``;
  const named = (words: string): string => (run && !keepsIds ? withNames(run.simulation, words) : words);
  const blocks = drawBlocks(markup ?? '', { named, link: (href) => ({ href: resolve(href, root) }) });
  const list = items?.map((item) =>
    typeof item === 'string'
      ? html`<li>${item}</li>`
      : html`<li>${linkHtml(item, root)}${item.text && `: ${item.text}`}</li>`,
  );
  return html`<section${drawing && html` data-pictured`}>${[
    heading && html`<h2>${heading}</h2>`,
    text && html`<p>${text}</p>`,
    { markup: renderToStaticMarkup(blocks) },
    list && html`<ul>${list}</ul>`,
    drawing && svgOf(drawing, heading ?? ''),
  ]}</section>\n`;
}

function manualHtml(page: ManualPage, root: string): Html {
  const article = Markdown({
    page,
    resolve: (address) => resolve(address, root),
    headingId: (anchor) => `~${anchor}`,
    opener: () => null,
  });
  return { markup: renderToStaticMarkup(article) };
}

function linkHtml({ route, title }: PageLink, root: string): Html {
  return html`<a href="${root === '' ? route : root + pathOfRoute(route)}">${title}</a>`;
}

/** A picture's name comes from its content, so it is the same in the command's build and in the lab's. */
function resolve(address: string, root: string): string {
  if (/^https?:/.test(address)) return address;
  return root + (address.startsWith('#') ? asPageLink(address) : `assets/${basename(address)}`);
}
