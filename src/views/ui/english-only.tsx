/** Marks untranslated text, both visually and for screen readers. */
import { isEnglishOnly, LANGUAGE, type Subject } from '#language';
import * as strings from '#strings/english-only.ts';
import styles from './english-only.module.css';

/** The `lang` of an element that holds the subject's words. */
export function langOf(subject: Subject): string {
  return isEnglishOnly(subject) ? 'en' : LANGUAGE;
}

/** A small label beside a title. Nothing is drawn on an English page, or if the subject is translated. */
export function EnglishOnly({ of }: { readonly of: Subject }) {
  return isEnglishOnly(of) ? <EnglishBadge /> : null;
}

/** A sentence that is English in every language, with the label if the page is in another. */
export function English({ children }: { readonly children: string }) {
  if (LANGUAGE === 'en') return children;
  return (
    <>
      <span lang="en">{children}</span> <EnglishBadge />
    </>
  );
}

function EnglishBadge() {
  return (
    <span className={styles.mark} lang={LANGUAGE} title={strings.explanation}>
      {strings.mark}
    </span>
  );
}
