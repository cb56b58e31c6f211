/** Collects a language's folder into the one object that the page loads. */
import { basename, join } from 'node:path';
import type { Translation, Translations } from '../../src/strings/translations.ts';
import { exportsOf } from './english.ts';
import { readEntries } from './entries.ts';
import { filesIn, OVERVIEW, protocolOf, readCurrentFile, readText, STRINGS, sourceOf } from './folders.ts';

type Texts = readonly (readonly [key: string, text: Translation])[];

export function collect(language: string): Translations {
  const files = filesIn(join(STRINGS, language)).map((path) => ({ path, texts: textsOf(language, path) }));
  return {
    language,
    texts: Object.fromEntries(files.flatMap(({ texts }) => texts)),
    translated: files.flatMap(({ path, texts }) => (texts.length === 0 ? [] : (subjectOf(path) ?? []))),
  };
}

/** The prefix of a file's keys: `stage.` for `stage.json`, `raft/` for Raft's `strings.json`. */
export function prefixOf(path: string): string {
  return path.replace(/^protocols\/|(?:strings\.)?json$/g, '');
}

function textsOf(language: string, path: string): Texts {
  if (!path.endsWith('.json')) {
    const text = readCurrentFile(language, path);
    return text === undefined ? [] : [[path, text]];
  }
  const entries = new Map([...readEntries(language, path)].filter(([, { message }]) => message));
  if (path === OVERVIEW) return [...entries].map(([key, { message }]) => [key, message]);
  const protocol = protocolOf(path);
  if (protocol !== undefined) return [...entries].map(([key, { message }]) => [`${protocol}:${key}`, message]);
  return exportsOf(readText(sourceOf(path)) ?? '').texts.flatMap(({ key, parameters }, index): Texts => {
    const message = entries.get(key)?.message;
    return message === undefined ? [] : [[prefixOf(path) + index, parameters ? [message, parameters] : message]];
  });
}

/** The file's subject, in the form that `isEnglishOnly` takes. */
function subjectOf(path: string): string | undefined {
  if (path.endsWith('.topic')) return `topic:${basename(path, '.topic')}`;
  // In a folder of several protocols: `protocols/tcp/lessons/tcp-flow/closed-window.lesson`.
  if (path.endsWith('.lesson'))
    return `lesson:${path
      .replace('/lessons/', '/')
      .replace(/\.lesson$/, '')
      .split('/')
      .slice(-2)
      .join('/')}`;
  const protocol = protocolOf(path);
  return protocol && `protocol:${protocol}`;
}
