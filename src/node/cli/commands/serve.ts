import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withView } from '../../../core/scenario/link/link-view.ts';
import { OptionError } from '../../api/input-error.ts';
import { linkTo } from '../../api/link.ts';
import { readCount } from '../../api/options.ts';
import { INDEX, isAddedFile } from '../../site/file-names.ts';
import { type Arguments, type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { DEFAULT_PORT, listen, serveFolder } from '../static-server.ts';
import { printError } from '../stderr.ts';
import { print } from '../write-out.ts';

export const command: Command = {
  usage: ['[SCENARIO] [--port N]'],
  notes: [...SCENARIO_HELP, 'Prints the address to open in a browser, and runs until Ctrl+C.'],
  options: {
    port: { value: 'N', help: `the port; 0 picks a free one (default: ${DEFAULT_PORT}, or a free one if it is taken)` },
    page: { value: 'HASH', help: "open this page of the lab, such as '#/topics'" },
    folder: { value: 'FOLDER', help: 'serve the lab that `lightcone site` wrote there' },
  },
  async run(args, page) {
    const port = readCount(args.values.port, 'port', 0, 65_535);
    const hash = await openingHash(args);
    const folder = args.values.folder?.toString();
    if (folder === undefined) await page.build();
    else if (!existsSync(join(folder, INDEX))) throw new OptionError('folder', `folder: ${folder} has no index.html`);
    const beforeRead = async (pathname: string, base: string): Promise<Uint8Array | undefined> => {
      if (folder !== undefined) return undefined;
      if (pathname === '/lightcone.html') await page.buildSingleFile();
      const name = pathname.replace(/\/$/, `/${INDEX}`).slice(1);
      return isAddedFile(name) ? makeFile(name, page.folder, base) : undefined;
    };
    const actual = await listen((chosen) => serveFolder(folder ?? page.folder, chosen, beforeRead), port);
    print(`Lightcone is at http://localhost:${actual}/${hash}\n`);
    return EXIT.ok;
  },
};

/** Its code is loaded with the first request, so that the server starts without it. */
async function makeFile(name: string, folder: string, base: string): Promise<Uint8Array | undefined> {
  const { siteFile } = await import('../../site/site-files.ts');
  const file = await siteFile(name, { template: readFileSync(join(folder, INDEX), 'utf8'), base });
  if (file?.warning !== undefined) printError(file.warning);
  return file && Buffer.from(file.content);
}

async function openingHash({ positionals, values }: Arguments): Promise<string> {
  if (positionals.length === 0) return values.page?.toString() ?? '';
  if (values.page !== undefined) throw new OptionError('page', 'page cannot be used together with a scenario');
  const opened = await loadScenario(positionals);
  if (opened.failurePath !== undefined) return opened.failurePath;
  return opened.galleryPath === undefined ? linkTo(opened) : withView(opened.galleryPath, opened.view ?? {});
}
