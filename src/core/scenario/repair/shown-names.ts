/** Reads what the page calls a process, an option or a flaw as its id. */
import { plain } from './repair-value.ts';

/** What is shown, with the id that it stands for. */
export type ShownNames = readonly (readonly [shown: string, id: string])[];

/** A title counts with and without its unit or remark, and so does a symbol at its end: "Clock error ε". */
export function titlesOf(titled: readonly { readonly id: string; readonly title: string }[] = []): ShownNames {
  return titled.flatMap(({ id, title }) =>
    [title, title.replace(/, \S+$| \(.*\)$/, ''), / \(?(\p{L})\)?$/u.exec(title)?.[1] ?? title].map(
      (shown) => [shown, id] as const,
    ),
  );
}

/** Replaces each name between the patterns `before` and `after`. An id stays, and so does a name that two share. */
export function withIds(text: string, names: ShownNames, before = '', after = ''): string {
  if (names.length === 0) return text;
  const longestFirst = [...new Set(names.map(([shown]) => shown))].sort((a, b) => b.length - a.length);
  const choices = longestFirst.map((shown) => shown.split(/['’]/).map(RegExp.escape).join("['’]"));
  const pattern = String.raw`(?<=${before})(?<![\p{L}\p{N}"])(?:${choices.join('|')})(?![\p{L}\p{N}])(?=${after})`;
  return text.replace(new RegExp(pattern, 'giu'), (found) => {
    const isFound = (name: string) => folded(name) === folded(found);
    const [id = found, other] = new Set(names.filter(([shown]) => isFound(shown)).map(([, one]) => one));
    return other !== undefined || names.some(([, one]) => isFound(one)) ? found : id;
  });
}

function folded(name: string): string {
  return plain(name).toLowerCase().replaceAll('’', "'");
}
