/** A field that names a run. */
import { quote } from '../../core/base/sentences.ts';
import type { RunSource } from './lesson.ts';
import { fieldOf, type Page } from './page.ts';
import type { Field, Key, Part } from './read-lines.ts';

/** A path of the gallery on the line itself, or below it a scenario or an edit. */
export function readSource(page: Page, part: Part, key: Key): RunSource | undefined {
  const field = fieldOf(part, key);
  if (field === undefined) return undefined;
  const text = field.block.join('\n').trim();
  if (field.value !== '' && text === '') {
    if (/^[a-z0-9-]+\/[a-z0-9-]+$/.test(field.value)) return { kind: 'gallery', path: field.value };
    page.wrong(field.line, `${quote(field.value)} is no run of the gallery, such as raft/start-up`);
    return undefined;
  }
  if (field.value !== '' || text === '') {
    page.wrong(field.line, `"${key}:" is followed by a run of the gallery, or by an indented scenario below it`);
    return undefined;
  }
  return /^[+-] /.test(text) ? readEdit(page, field) : { kind: 'text', text };
}

function readEdit(page: Page, { block, line }: Field): RunSource {
  const lines = block.map((one) => one.trimEnd());
  for (const [index, one] of lines.entries())
    if (one !== '' && !/^[+-] \s*\S/.test(one))
      page.wrong(line + 1 + index, 'each line of an edit begins with "- " (taken out) or "+ " (put in)');
  return { kind: 'edit', lines: lines.filter((one) => one !== '').map((one) => `${one[0]} ${one.slice(2).trim()}`) };
}
