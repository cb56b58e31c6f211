/** The results of the search as cards, in the order of the palette. */
import * as strings from '#strings/palette.ts';
import controls from '../../../views/ui/controls.module.css';
import { English } from '../../../views/ui/english-only.tsx';
import type { Entry } from './entry.ts';
import { labelOf, MAX_RESULTS, openEntry, useAnswer } from './lab-search.ts';
import styles from './search-results.module.css';

export { openBest, prepareSearch } from './lab-search.ts';

export interface SearchResultsProps {
  readonly typed: string;
}

export function SearchResults({ typed }: SearchResultsProps) {
  const { entries: found = [], note } = useAnswer(typed) ?? {};
  return (
    <section className={styles.results} aria-label={strings.searchResults}>
      <p role="status">{note ?? summaryOf(Math.min(found.length, MAX_RESULTS))}</p>
      <ol>
        {found.slice(0, MAX_RESULTS).map((entry) => (
          <li key={entry.id}>
            <Result entry={entry} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function summaryOf(count: number): string {
  return count === 0 ? strings.nothingFoundTryAProtocol : strings.results(count);
}

function Result({ entry }: { readonly entry: Entry }) {
  const { kind, title, about, target } = entry;
  const className = `${controls.card} ${styles.result}`;
  const face = (
    <>
      <span data-kind={kind}>{labelOf(entry)}</span>
      <strong lang={kind === 'idea' ? 'en' : undefined}>{title}</strong>
      <span>{kind === 'idea' ? <English>{about}</English> : about}</span>
    </>
  );
  // A claim has an address, but also opens its tab.
  return typeof target === 'string' && kind !== 'claim' ? (
    <a className={className} href={target}>
      {face}
    </a>
  ) : (
    <button type="button" className={className} onClick={() => openEntry(entry)}>
      {face}
    </button>
  );
}
