/** The files that a site adds to the built lab. `site` writes them all, and `serve` makes one when it is asked for. */

import { escapeXml } from '../../core/base/xml.ts';
import { pathOfRoute, routeOfPath } from '../../core/scenario/link/page-path.ts';
import { fontsLack } from '../raster/fonts-lack.ts';
import { INDEX, LLMS, PAGE_FILES, SITEMAP } from './file-names.ts';
import { llmsText } from './llms-text.ts';
import { pageHtml, pageRoutes, readPage, type SitePage } from './pages.ts';

export interface Site {
  /** The built `index.html`. */
  readonly template: string;
  /** It ends in a slash. */
  readonly base: string;
}

export interface MadeFile {
  readonly name: string;
  readonly content: string | Uint8Array;
  readonly warning?: string;
}

/** `name` is a path below the root. undefined: a site has no such file. */
export async function siteFile(name: string, site: Site): Promise<MadeFile | undefined> {
  if (name === LLMS) return { name, content: llmsText(site.base) };
  if (name === SITEMAP) return { name, content: sitemap(await pageRoutes(), site.base) };
  const path = name.slice(0, name.lastIndexOf('/') + 1);
  const file = name.slice(path.length);
  const route = routeOfPath(path);
  // `topic/raft/` names a route too, but is not its path.
  const page = PAGE_FILES.includes(file) && pathOfRoute(route) === path ? await readPage(route) : undefined;
  return page && pageFile(page, file, site);
}

/** `file` is one of `PAGE_FILES`. */
export async function pageFile(page: SitePage, file: string, site: Site): Promise<MadeFile> {
  const name = pathOfRoute(page.route) + file;
  if (file === INDEX) return { name, content: pageHtml(page, site) };
  const { png, missing } = await (await import('./page-preview.ts')).pagePreview(page);
  const warning = `warning: ${name}: ${fontsLack(missing)}`;
  return { name, content: png, ...(missing.length > 0 && { warning }) };
}

function sitemap(routes: readonly string[], base: string): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">',
    ...routes.map((route) => `<url><loc>${escapeXml(base + pathOfRoute(route))}</loc></url>`),
    '</urlset>\n',
  ].join('\n');
}
