export const INDEX = 'index.html';
const PREVIEW = 'preview.png';
export const SITEMAP = 'sitemap.xml';
export const LLMS = 'llms.txt';

/** In the folder of each page. */
export const PAGE_FILES: readonly string[] = [INDEX, PREVIEW];
/** At the root of a site with pages. */
export const SITE_FILES: readonly string[] = [SITEMAP, LLMS];

/** Whether a site may have a file of this name, while the built lab has none. */
export function isAddedFile(name: string): boolean {
  return name === PREVIEW || SITE_FILES.includes(name) || PAGE_FILES.some((file) => name.endsWith(`/${file}`));
}

/** The name is a path below the site's root. */
export type SiteFile = readonly [name: string, content: string | Uint8Array];
