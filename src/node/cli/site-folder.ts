/** The folder that `site` writes: which of its files are the lab's, and the order in which they are replaced. */
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { InputError } from '../api/input-error.ts';
import { INDEX, PAGE_FILES, SITE_FILES, type SiteFile } from '../site/file-names.ts';
import { checkWritable, writeFile } from './write-file.ts';

/** Tells the lab's pages from other files at the next update. */
const RECORD = 'lightcone-site.json';
/** Never leads out of the folder. */
const PAGE_PATH = /^(?:\w[\w.-]*\/)*$/;

export interface Pages {
  readonly base: string;
  /** `raft/start-up/`, and the empty path for the front page. */
  readonly paths: readonly string[];
}

export function earlierPages(folder: string): Pages | undefined {
  const file = join(folder, RECORD);
  if (!fs.existsSync(file)) return undefined;
  const text = fs.readFileSync(file, 'utf8');
  try {
    const { base, paths } = JSON.parse(text);
    if (URL.canParse(base) && paths.every((path: unknown) => typeof path === 'string' && PAGE_PATH.test(path)))
      return { base, paths };
  } catch {
    // Reported below, like any other damage.
  }
  throw new InputError(`${file} is damaged, so the lab's pages cannot be told from other files: name another folder`);
}

export function readLab(folder: string): readonly SiteFile[] {
  return fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => fs.statSync(join(folder, name)).isFile())
    .map((name) => [name.replaceAll('\\', '/'), fs.readFileSync(join(folder, name))]);
}

/** Throws if a file cannot be written, or if another's file is in its way. It writes nothing. */
export function checkFolder(folder: string, lab: readonly SiteFile[], pages: Pages | undefined): void {
  const isUpdate = holdsLab(folder);
  const built = new Map(lab);
  const earlier = new Set(namesOf(earlierPages(folder)));
  const isOurs = (name: string): boolean => {
    const content = built.get(name);
    if (content === undefined) return earlier.has(name);
    return isUpdate || fs.readFileSync(join(folder, name)).equals(Buffer.from(content));
  };
  for (const name of new Set([INDEX, ...built.keys(), ...namesOf(pages)])) {
    let path = join(folder, name);
    if (fs.existsSync(path) && !isOurs(name))
      throw new InputError(`${path} is not part of a lab and would be overwritten: name another folder`);
    while (!fs.existsSync(dirname(path)) && dirname(path) !== path) path = dirname(path);
    if (!fs.statSync(dirname(path)).isDirectory()) throw new Error(`${dirname(path)} is not a folder`);
    checkWritable(path);
  }
}

/** Of two files with one name, the later counts. Returns the paths of the earlier pages that it has deleted. */
export function writeSite(folder: string, files: readonly SiteFile[], pages: Pages | undefined): readonly string[] {
  const write = ([name, content]: SiteFile): void => {
    fs.mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFile(join(folder, name), content);
  };
  const record = (value: Pages): void => write([RECORD, `${JSON.stringify(value, null, 2)}\n`]);
  const gone = (pages && earlierPages(folder)?.paths.filter((path) => !pages.paths.includes(path))) ?? [];
  // First, so that the next run knows every page of an interrupted one.
  if (pages !== undefined) record({ ...pages, paths: [...pages.paths, ...gone] });
  for (const file of [...new Map(files)].sort(([a], [b]) => turnOf(a) - turnOf(b))) write(file);
  // A topic's runs go before the topic.
  for (const path of gone.toSorted().reverse()) deletePage(join(folder, path));
  if (pages !== undefined) record(pages);
  return gone;
}

/** A file follows those that it needs, so that a visitor during an update never gets a page without its scripts. */
function turnOf(name: string): number {
  return [name.endsWith(`/${INDEX}`), SITE_FILES.includes(name), name === 'sw.js', name === INDEX].indexOf(true);
}

function deletePage(folder: string): void {
  if (!fs.existsSync(folder)) return;
  for (const name of PAGE_FILES) fs.rmSync(join(folder, name), { force: true });
  if (fs.readdirSync(folder).length === 0) fs.rmdirSync(folder);
}

function namesOf(pages: Pages | undefined): readonly string[] {
  if (pages === undefined) return [];
  return [RECORD, ...SITE_FILES, ...pages.paths.flatMap((path) => PAGE_FILES.map((name) => path + name))];
}

function holdsLab(folder: string): boolean {
  if (![INDEX, 'sw.js'].every((name) => fs.existsSync(join(folder, name)))) return false;
  const index = fs.readFileSync(join(folder, INDEX), 'utf8');
  return (
    index.includes('<title>Lightcone<') || (fs.existsSync(join(folder, RECORD)) && index.includes(' data-root="./"'))
  );
}
