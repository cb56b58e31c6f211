/** The markup of lessons and stories as React elements: paragraphs, lists, emphasis and links. */
import type { ComponentProps, ReactNode } from 'react';
import { blocksOf, type Inline } from '../teach/lesson/markup.ts';

interface MarkupOptions {
  /** Puts names in place of ids. Code and links keep their ids. */
  readonly named: (text: string) => ReactNode;
  readonly link: (href: string) => ComponentProps<'a'>;
}

export function drawBlocks(text: string, options: MarkupOptions): ReactNode {
  return blocksOf(text).map((block, place) =>
    block.kind === 'paragraph' ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: blocks have no id
      <p key={place}>{drawInline(block.parts, options)}</p>
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: as above
      <ul key={place}>
        {block.items.map((item, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: as above
          <li key={index}>{drawInline(item, options)}</li>
        ))}
      </ul>
    ),
  );
}

export function drawInline(parts: readonly Inline[], { named, link }: MarkupOptions): ReactNode {
  return parts.map((part, place) => {
    const key = `${place} ${part.text}`;
    if (part.kind === 'emphasis') return <em key={key}>{named(part.text)}</em>;
    if (part.kind === 'code') return <code key={key}>{part.text}</code>;
    if (part.href === undefined) return named(part.text);
    return (
      <a key={key} {...link(part.href)}>
        {part.text}
      </a>
    );
  });
}
