/** The format of a language's JSON files (docs/dev/translating.md). */
import { join } from 'node:path';
import type { English } from './english.ts';
import { hashOf, readText, STRINGS } from './folders.ts';

export interface Entry {
  /** The hash of the English text that `message` translates. */
  readonly hash: string;
  /** Empty: still to be written. */
  readonly message: string;
  /** The translation of an earlier English text, kept for the translator until there is a new one. */
  readonly outdated?: string;
}

export type Entries = ReadonlyMap<string, Entry>;

/** An entry that a translator works on has the English text in place of its hash. */
type LongEntry = Omit<Entry, 'hash'> & { readonly english: string };

/** A finished entry is one line: `"countOf #1a2b3c4d": "{count} de {all}"`. */
export type EntriesFile = Readonly<Record<string, string | LongEntry>>;

export function readEntries(language: string, path: string): Entries {
  try {
    return entriesOf(JSON.parse(readText(join(STRINGS, language, path)) ?? '{}'));
  } catch (cause) {
    throw new Error(`src/strings/${language}/${path} is not valid JSON: ${cause}`, { cause });
  }
}

export function entriesOf(file: EntriesFile): Entries {
  return new Map(
    Object.entries(file).map(([name, value]): [string, Entry] => {
      const [, key = name, hash = ''] = /^(.*) #(\w+)$/.exec(name) ?? [];
      return [
        key,
        typeof value === 'string' ? { hash, message: value } : { ...value, hash: hashOf(value.english ?? '') },
      ];
    }),
  );
}

/** In the order of the English file, without keys that it no longer has. Unfinished entries always show the English. */
export function updated(texts: readonly English[], entries: Entries, showsEnglish = false): EntriesFile {
  return Object.fromEntries(
    texts.map(({ key, english }): [string, string | LongEntry] => {
      const { hash, message, outdated } = entries.get(key) ?? {};
      if (message && hash === hashOf(english))
        return showsEnglish ? [key, { english, message }] : [`${key} #${hash}`, message];
      const earlier = message || outdated;
      return [key, { english, message: '', ...(earlier ? { outdated: earlier } : {}) }];
    }),
  );
}

/** A text without a translation takes a `surplus` one of the same English: it has moved, or has a new name. */
export function withMoved(texts: readonly English[], entries: Entries, surplus: readonly [string, Entry][]): Entries {
  const all = new Map(entries);
  for (const { key, english } of texts) {
    if (entries.get(key)?.message) continue;
    const wanted = hashOf(english);
    const same = surplus.filter(([, { hash, message }]) => message && hash === wanted);
    const moved = same.find(([name]) => name === key) ?? same[0];
    if (moved !== undefined) all.set(key, moved[1]);
  }
  return all;
}
