/** Renders a step's text: paragraphs, lists, emphasis and links. */
import type { ReactNode } from 'react';
import { blocksOf, type Inline, inlineOf } from '../../../teach/lesson/markup.ts';
import { splitAtNames } from '../../../teach/lesson/split-at-names.ts';
import { EMBEDDED } from '../browser/embed.ts';
import { pageAddress } from '../browser/page-address.ts';
import styles from './rich-text.module.css';

interface RichTextProps {
  readonly text: string;
  /** Puts names in place of ids. Code and links keep their ids. */
  readonly named?: (text: string) => string;
  /** Names to highlight, because their cards are highlighted. */
  readonly lit?: readonly string[];
}

export function RichText({ text, named = String, lit = [] }: RichTextProps) {
  const say = (words: string) =>
    splitAtNames(named(words), lit).map((part, place) =>
      // biome-ignore lint/suspicious/noArrayIndexKey: parts have no id
      place % 2 === 0 ? part : <mark key={place}>{part}</mark>,
    );
  return (
    <div className={styles.text}>
      {blocksOf(text).map((block, place) =>
        block.kind === 'paragraph' ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: blocks have no id
          <p key={place}>
            <Parts parts={block.parts} named={say} />
          </p>
        ) : (
          // biome-ignore lint/suspicious/noArrayIndexKey: as above
          <ul key={place}>
            {block.items.map((item, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: as above
              <li key={index}>
                <Parts parts={item} named={say} />
              </li>
            ))}
          </ul>
        ),
      )}
    </div>
  );
}

/** The inline version of `RichText`. */
export function RichLine({ text, named }: Required<Pick<RichTextProps, 'text' | 'named'>>) {
  return <Parts parts={inlineOf(text)} named={named} />;
}

function Parts({ parts, named }: { readonly parts: readonly Inline[]; readonly named: (text: string) => ReactNode }) {
  return parts.map((part, place) => {
    const key = `${place} ${part.text}`;
    if (part.kind === 'emphasis') return <em key={key}>{named(part.text)}</em>;
    if (part.kind === 'code') return <code key={key}>{part.text}</code>;
    if (part.href === undefined) return named(part.text);
    const here = part.href.startsWith('#');
    const away = here && !EMBEDDED ? {} : { target: '_blank', rel: 'noreferrer' };
    return (
      <a key={key} href={here && EMBEDDED ? pageAddress(part.href) : part.href} {...away}>
        {part.text}
      </a>
    );
  });
}
