/** Renders a step's text: paragraphs, lists, emphasis and links. */
import type { ComponentProps } from 'react';
import { drawBlocks, drawInline } from '../../../prose/markup.tsx';
import { inlineOf } from '../../../teach/lesson/markup.ts';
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
  return <div className={styles.text}>{drawBlocks(text, { named: say, link })}</div>;
}

/** The inline version of `RichText`. */
export function RichLine({ text, named }: Required<Pick<RichTextProps, 'text' | 'named'>>) {
  return drawInline(inlineOf(text), { named, link });
}

function link(href: string): ComponentProps<'a'> {
  const isHere = href.startsWith('#');
  if (isHere && !EMBEDDED) return { href };
  return { href: isHere ? pageAddress(href) : href, target: '_blank', rel: 'noreferrer' };
}
