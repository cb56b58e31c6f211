import { existsSync, realpathSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { pathOfRoute } from '../../../core/scenario/link/page-path.ts';
import { asInput, InputError } from '../../api/input-error.ts';
import { readBaseAddress } from '../../site/base-address.ts';
import { INDEX, type SiteFile } from '../../site/file-names.ts';
import { atMost } from '../arguments.ts';
import { type Command, EXIT } from '../command.ts';
import { checkFolder, earlierPages, readLab, writeSite } from '../site-folder.ts';
import { grouped, printError, showCount } from '../stderr.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: ['FOLDER [--base URL]'],
  notes: [
    'Any static host can serve the folder, from any path. An earlier lab in FOLDER is updated, with its pages.',
    'Other files stay; if one of them would be overwritten, nothing is written.',
  ],
  options: {
    base: { value: 'URL', help: "the folder's public address; adds pages with previews, sitemap.xml and llms.txt" },
  },
  async run({ positionals, values }, page) {
    const [target = ''] = atMost(1, positionals);
    if (target === '' || target === '-') throw new InputError('name the folder to write the lab into');
    const base = chosenBase(values.base, target);
    if (base !== undefined && realFolder(target).startsWith(realFolder(page.folder)))
      throw new InputError(`the pages are made from the lab in ${page.folder}: name a folder outside it`);
    await page.build();
    await page.buildSingleFile();
    const lab = asInput(target, 'written', () => readLab(page.folder));
    const routes = base === undefined ? [] : await (await import('../../site/pages.ts')).pageRoutes();
    const pages = base === undefined ? undefined : { base, paths: routes.map(pathOfRoute) };
    asInput(target, 'written', () => checkFolder(target, lab, pages));
    // All is drawn before anything is written, so that Ctrl+C in those minutes leaves an earlier site as it was.
    const files = base === undefined ? lab : [...lab, ...(await drawPages(routes, lab, base))];
    for (const path of asInput(target, 'written', () => writeSite(target, files, pages)))
      printError(`The page ${path} is no longer in the lab, and was deleted.`);
    print(`The lab is in ${target}${pages ? `, with ${grouped(routes.length)} pages for ${base}` : ''}\n`);
    return EXIT.ok;
  },
};

function chosenBase(given: unknown, target: string): string | undefined {
  if (given !== undefined) return readBaseAddress(given);
  const base = asInput(target, 'written', () => earlierPages(target))?.base;
  if (base !== undefined) printError(`${target} has pages for ${base}, which are updated too.`);
  return base;
}

async function drawPages(routes: readonly string[], lab: readonly SiteFile[], base: string): Promise<SiteFile[]> {
  const { makeSite } = await import('../../site/site-threads.ts');
  const template = String(new Map(lab).get(INDEX));
  const files = await makeSite(routes, { template, base }, (done) => showCount('Drawing pages', done, routes.length));
  for (const { warning } of files) if (warning !== undefined) printError(warning);
  return files.map(({ name, content }) => [name, content]);
}

function realFolder(path: string): string {
  return (existsSync(path) ? realpathSync(path) : resolve(path)) + sep;
}
