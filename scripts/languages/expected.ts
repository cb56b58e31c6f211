/** The files that a language should have, with their English texts. */

import { join } from 'node:path';
import { mapWords } from '../../src/core/sim/define/words.ts';
import { protocols, published } from '../../src/protocols/catalog.ts';
import { folderOf } from '../../src/protocols/modules.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { type English, exportsOf } from './english.ts';
import { filesIn, OVERVIEW, protocolOf, readText, SRC, STRINGS, sourceOf, translationPathOf } from './folders.ts';

/** Keyed by JSON path. Covers the page's texts, and each protocol that is already translated or is in `added`. */
export function expectedTexts(
  language: string,
  added: readonly string[] = [],
): ReadonlyMap<string, readonly English[]> {
  const present = filesIn(join(STRINGS, language)).filter((path) => path.endsWith('.json'));
  const ids = [...present.map(protocolOf), ...added];
  const own = protocols.filter(({ id }) => ids.includes(id));
  const folders = [...present.map(protocolFolderIn), ...own.map(({ id }) => folderOf(id))];
  const expected = new Map<string, readonly English[]>();
  for (const path of filesIn(SRC).flatMap((source) => translationPathOf(source) ?? [])) {
    const folder = protocolFolderIn(path);
    if (folder === undefined || folders.includes(folder))
      expected.set(path, exportsOf(readText(sourceOf(path)) ?? '').texts);
  }
  for (const protocol of own) {
    const words = new Map<string, English>();
    mapWords(protocol, (key, english) => {
      if (key !== 'title') words.set(key, { key, english });
      return english;
    });
    expected.set(`protocols/${folderOf(protocol.id)}/${protocol.id}.json`, [...words.values()]);
  }
  return expected.set(OVERVIEW, published.flatMap(overviewOf));
}

function overviewOf({ id, title }: (typeof protocols)[number]): readonly English[] {
  const short = topicFiles.get(id)?.short;
  return [{ key: `${id}:title`, english: title }, ...(short ? [{ key: `${id}:short`, english: short }] : [])];
}

function protocolFolderIn(path: string): string | undefined {
  return /^protocols\/([^/]+)\//.exec(path)?.[1];
}

/** The topic file of a protocol (`links`) or one lesson (`links/from-datagrams-to-streams`); undefined: neither. */
export function wholeFileOf(name: string): string | undefined {
  const [id = '', lesson] = name.split('/');
  const folder = `protocols/${folderOf(id)}`;
  const paths =
    lesson === undefined
      ? [`${folder}/${id}.topic`]
      : [`${folder}/lessons/${name}.lesson`, `${folder}/lessons/${lesson}.lesson`];
  return paths.find((path) => readText(join(SRC, path)) !== undefined);
}
