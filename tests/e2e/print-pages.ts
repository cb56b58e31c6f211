/** Prints the pages of some routes as JSON, by file. The arguments are the site's address and the routes. */
import { readFileSync } from 'node:fs';
import { pathOfRoute } from '../../src/core/scenario/link/page-path.ts';
import { pageHtml, readPage } from '../../src/node/site/pages.ts';

const [base, ...routes] = process.argv.slice(2);
const template = readFileSync('dist/index.html', 'utf8');
const files: Record<string, string> = {};
for (const route of routes)
  files[`${pathOfRoute(route)}index.html`] = pageHtml(await readPage(route), { template, base });
process.stdout.write(JSON.stringify(files));
