/** What people type when they look for a protocol or one of its runs, rules or lessons. The names on the page are found anyway. */
import { StrictFields } from '../core/base/fields.ts';
import { okUnless, valueOrThrow } from '../core/base/result.ts';

const files: Readonly<Record<string, string>> = import.meta.glob('./*/synonyms.txt', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** A line is `raft: words` for a protocol, `raft/name: words` for one run, rule or lesson. */
const SYNONYMS = new Map(
  Object.entries(files).flatMap(([file, text]) => {
    const { fields, problems } = new StrictFields(text);
    return valueOrThrow(okUnless(problems, fields), file).map(({ key, value }) => [key, value] as const);
  }),
);

/** `key`: `raft` or `raft/name`. */
export function synonymsOf(key: string): string {
  return SYNONYMS.get(key) ?? '';
}

/** For the test that holds them to what there is. */
export const synonymKeys = [...SYNONYMS.keys()];
