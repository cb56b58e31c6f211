/** Builds a static page from the lab's built `index.html`. */
import { lightcone, titleOf } from '#strings/shell.ts';
import { pathOfRoute } from '../../core/scenario/link/page-path.ts';
import { type Html, html } from './html.ts';
import { pageBody } from './page-body.ts';
import type { SitePage } from './site-page.ts';

interface Site {
  /** The built `index.html`. */
  readonly template: string;
  /** The site's URL, ending in a slash. Without it, pages have no canonical URL and no preview image. */
  readonly base?: string | undefined;
}

/** The translated languages. For their readers, `public/before-paint.js` hides the static English page. */
const LANGUAGES = Object.keys(import.meta.glob('../../strings/*/shell.json')).map((file) => file.split('/').at(-2));

const FIRST_SCREEN = { start: '<!--first-screen-->', end: '<!--/first-screen-->' };

/** Adds the front page's first screen to `index.html`, so that it is painted before the scripts have loaded. */
export function withFirstScreen(index: string, front: SitePage): string {
  return index
    .replace('<html', html`<html data-languages="${LANGUAGES.join(' ')}"`.markup)
    .replace('<body>', () => `<body>${FIRST_SCREEN.start}${pageBody(front, '').markup}${FIRST_SCREEN.end}`);
}

export function pageHtml(page: SitePage, { template, base }: Site): string {
  const root = pathOfRoute(page.route).replace(/[^/]+/g, '..') || './';
  const isFront = page.kind === 'front';
  const body = pageBody(page, root);
  const changes: readonly (readonly [RegExp, Html])[] = [
    [
      /<html(?: data-languages="[^"]*")?/,
      html`<html data-root="${root}" data-route="${page.route}" data-languages="${LANGUAGES.join(' ')}"`,
    ],
    [/<meta name="description"[^>]*>/, tagsOf(page, base)],
    [/<title>.*?<\/title>/, html`<title>${isFront ? lightcone : titleOf(fullTitle(page))}</title>`],
    [/<noscript>.*?<\/noscript>/s, html``],
    // The front page's static body, a list of topics, looks nothing like the real one, so show it only without scripts.
    [/<body>/, isFront ? html`<body><noscript>${body}</noscript>` : html`<body>${body}`],
  ];
  const frame = isFront
    ? template
    : template.replace(new RegExp(`${FIRST_SCREEN.start}.*${FIRST_SCREEN.end}`, 's'), '');
  return changes.reduce(
    (text, [pattern, { markup }]) => text.replace(pattern, () => markup),
    frame.replace(/(?<= (?:src|href)=")\.\//g, root),
  );
}

/** Adds the parent's title, because many protocols have runs with the same title, such as "The leader crashes". */
function fullTitle({ kind, title, parent }: SitePage): string {
  return parent === undefined || kind === 'failure' || title.includes(parent.title)
    ? title
    : `${title} · ${parent.title}`;
}

function tagsOf(page: SitePage, base: string | undefined): Html {
  const address = base && base + pathOfRoute(page.route);
  return html`<meta name="description" content="${page.description}">
    <meta property="og:type" content="website">
    <meta property="og:site_name" content="${lightcone}">
    <meta property="og:title" content="${fullTitle(page)}">
    <meta property="og:description" content="${page.description}">
    ${address && addressTags(address, page.title)}`;
}

function addressTags(address: string, title: string): Html {
  return html`<link rel="canonical" href="${address}">
    <meta property="og:url" content="${address}">
    <meta property="og:image" content="${address}preview.png">
    <meta property="og:image:width" content="1200">
    <meta property="og:image:height" content="630">
    <meta property="og:image:alt" content="${title}">
    <meta name="twitter:card" content="summary_large_image">`;
}
