import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { InputError, messageOf } from '../../api/input-error.ts';
import { atMost } from '../arguments.ts';
import { type Command, EXIT } from '../command.ts';
import { writeFile } from '../write-file.ts';
import { print } from '../write-out.ts';

const INDEX = 'index.html';

export const command: Command = {
  usage: ['FOLDER'],
  notes: [
    'Any static host can serve the folder, from any path. An earlier lab in FOLDER is updated.',
    'Other files stay; if one of them would be overwritten, nothing is written.',
  ],
  options: {},
  async run({ positionals }, page) {
    const [target = ''] = atMost(1, positionals);
    if (target === '' || target === '-') throw new InputError('name the folder to write the lab into');
    await page.build();
    await page.buildSingleFile();
    try {
      copyLab(page.folder, target);
    } catch (error) {
      throw error instanceof InputError ? error : new InputError(`${target} cannot be written: ${messageOf(error)}`);
    }
    print(`The lab is in ${target}\n`);
    return EXIT.ok;
  },
};

function copyLab(source: string, target: string): void {
  const names = readdirSync(source, { recursive: true, encoding: 'utf8' });
  // The page comes last, so that a visitor during an update never gets a page whose scripts are missing.
  const files = [...names.filter((name) => name !== INDEX && statSync(join(source, name)).isFile()), INDEX];
  const isInTheWay = (name: string): boolean =>
    existsSync(join(target, name)) && !readFileSync(join(target, name)).equals(readFileSync(join(source, name)));
  const conflict = holdsLab(target) ? undefined : files.findLast(isInTheWay);
  if (conflict !== undefined)
    throw new InputError(
      `${join(target, conflict)} is not part of a lab and would be overwritten: name another folder`,
    );
  for (const name of files) {
    mkdirSync(dirname(join(target, name)), { recursive: true });
    writeFile(join(target, name), readFileSync(join(source, name)));
  }
}

function holdsLab(folder: string): boolean {
  const index = join(folder, INDEX);
  return (
    existsSync(join(folder, 'sw.js')) && existsSync(index) && readFileSync(index, 'utf8').includes('<title>Lightcone<')
  );
}
