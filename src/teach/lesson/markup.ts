/** The text of a step as paragraphs and lists. All but its own markup is plain text, so no HTML can be injected. */

export type Inline =
  | { readonly kind: 'text' | 'emphasis' | 'code'; readonly text: string; readonly href?: undefined }
  | { readonly kind: 'link'; readonly text: string; readonly href: string };

export type Block =
  | { readonly kind: 'paragraph'; readonly parts: readonly Inline[] }
  | { readonly kind: 'list'; readonly items: readonly (readonly Inline[])[] };

/** `*emphasis*` (or `**emphasis**`, as Markdown has it), `` `code` ``, `[a link](https://…)` or `[a run](#/raft/start-up)`. */
const INLINE_MARKUP =
  /\*\*([^*\n]+)\*\*|\*([^*\s](?:[^*\n]*[^*\s])?)\*|`([^`\n]+)`|\[([^[\]\n]+)\]\(((?:https?:\/\/|#)[^\s()]+)\)/g;

export function blocksOf(text: string): readonly Block[] {
  return text
    .split(/\n\s*\n/)
    .filter((part) => part.trim() !== '')
    .flatMap(blocksIn);
}

/** Lines that begin with `- ` make a list; a line that follows goes on with its item. */
function blocksIn(part: string): readonly Block[] {
  const lines = part.trim().split('\n');
  const begins = lines.findIndex((line) => line.startsWith('- '));
  const before = begins < 0 ? lines : lines.slice(0, begins);
  const items: string[] = [];
  for (const line of begins < 0 ? [] : lines.slice(begins)) {
    if (line.startsWith('- ')) items.push(line.slice(2));
    else items[items.length - 1] += ` ${line.trim()}`;
  }
  return [
    ...(before.length === 0 ? [] : [{ kind: 'paragraph' as const, parts: inlineOf(before.join(' ')) }]),
    ...(items.length === 0 ? [] : [{ kind: 'list' as const, items: items.map(inlineOf) }]),
  ];
}

export function inlineOf(text: string): readonly Inline[] {
  const parts: Inline[] = [];
  let end = 0;
  for (const found of text.matchAll(INLINE_MARKUP)) {
    const [whole, strong, emphasis = strong, code, link, href] = found;
    if (found.index > end) parts.push({ kind: 'text', text: text.slice(end, found.index) });
    if (emphasis !== undefined) parts.push({ kind: 'emphasis', text: emphasis });
    else if (code !== undefined) parts.push({ kind: 'code', text: code });
    else parts.push({ kind: 'link', text: link ?? '', href: href ?? '' });
    end = found.index + whole.length;
  }
  if (end < text.length) parts.push({ kind: 'text', text: text.slice(end) });
  return parts;
}

/** The words alone, for titles and search. */
export function plainText(text: string): string {
  return inlineOf(text.replace(/^- /gm, '').split(/\s+/).join(' '))
    .map((part) => part.text)
    .join('')
    .trim();
}
