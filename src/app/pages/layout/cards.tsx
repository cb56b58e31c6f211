/** A group of link cards under a heading. */

import type { ReactNode } from 'react';
import { LANGUAGE, type Subject } from '#language';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import styles from './cards.module.css';

export function Cards({ title, children }: { readonly title: string; readonly children: readonly ReactNode[] }) {
  return children.length === 0 ? null : (
    <Part title={title}>
      <div className={styles.cards}>{children}</div>
    </Part>
  );
}

interface CardProps {
  readonly of: Subject;
  readonly kind?: string;
  readonly title: string;
  readonly text: string;
  readonly picture?: ReactNode;
  /** An address, or a click handler. */
  readonly opens: string | (() => void);
  /** The card's own words are translated, even if the page that it opens is not. */
  readonly isTranslated?: boolean;
}

export function Card({ of, kind, title, text, picture, opens, isTranslated = false }: CardProps) {
  const lang = isTranslated ? LANGUAGE : langOf(of);
  const className = `${controls.card} ${styles.card}`;
  const words = (
    <>
      {picture}
      {kind !== undefined && <small>{kind}</small>}
      <strong lang={lang}>
        {title} <EnglishOnly of={of} />
      </strong>
      {/* A lesson card's text gives its length, and is always in the page's language. */}
      <span lang={of.startsWith('lesson:') ? LANGUAGE : lang}>{text}</span>
    </>
  );
  return typeof opens === 'string' ? (
    <a className={className} href={opens}>
      {words}
    </a>
  ) : (
    <button type="button" className={className} onClick={opens}>
      {words}
    </button>
  );
}

interface PartProps {
  readonly title: string;
  /** Its text may be untranslated. */
  readonly of?: Subject;
  readonly children: ReactNode;
}

/** A part of a page under a heading. */
export function Part({ title, of, children }: PartProps) {
  return (
    <section className={styles.part}>
      <h2>
        {title} {of && <EnglishOnly of={of} />}
      </h2>
      {children}
    </section>
  );
}
