/** A search field with its results below it. The index is loaded when the field gets the focus. */

import { Search } from 'lucide-react';
import { type KeyboardEvent, useRef } from 'react';
import { flushSync } from 'react-dom';
import * as shellStrings from '#strings/shell.ts';
import { searchIsLoading } from '#strings/shell.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { useTrail } from '../../document/open/trail.ts';
import styles from './search-field.module.css';
import type { SearchResultsProps } from './search-results.tsx';

/** Here the field moves to the top, so that the results fit between it and a keyboard. Also in the style sheet. */
const NARROW = '(max-width: 959px)';

const SearchResults = lazy<SearchResultsProps>(async () => (await load()).SearchResults, Loading);

/** The query is kept in the trail, so that Back returns to the results. */
export function SearchField() {
  const typed = useTrail((state) => state.search);
  const form = useRef<HTMLFormElement>(null);
  const type = (search: string) => {
    flushSync(() => useTrail.setState({ search }));
    if (search.trim() !== '' && matchMedia(NARROW).matches) form.current?.scrollIntoView({ block: 'start' });
  };
  return (
    <form
      ref={form}
      className={styles.search}
      tabIndex={-1}
      onFocus={() => whenLoaded(({ prepareSearch }) => prepareSearch())}
      onKeyDown={moveFocus}
      onSubmit={(event) => {
        event.preventDefault();
        // On a touch screen the keyboard hides the results, so its Search key only closes it.
        if (matchMedia('(pointer: coarse)').matches) form.current?.focus({ preventScroll: true });
        else whenLoaded(({ openBest }) => openBest(typed));
      }}
    >
      <div className={styles.field}>
        <Search size={18} aria-hidden />
        <input
          className={controls.field}
          type="search"
          autoCapitalize="none"
          autoComplete="off"
          spellCheck={false}
          aria-label={shellStrings.searchTopics}
          placeholder={shellStrings.searchFieldHint}
          value={typed}
          onChange={({ target }) => type(target.value)}
        />
      </div>
      {typed.trim() !== '' && (
        <FailureBoundary what={shellStrings.search}>
          <SearchResults typed={typed} />
        </FailureBoundary>
      )}
    </form>
  );
}

async function load(): Promise<typeof import('./search-results.tsx')> {
  const module = await import('./search-results.tsx');
  await module.prepareSearch();
  return module;
}

function Loading() {
  return <p className={controls.nothing}>{searchIsLoading}</p>;
}

function whenLoaded(act: (module: Awaited<ReturnType<typeof load>>) => void): void {
  // `SearchResults` reports a failure to load.
  load().then(act, () => {});
}

/** The arrow keys go through the results, and Escape returns to the input. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (event.nativeEvent.isComposing) return;
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('input, a, button')];
  if (event.key === 'Escape') stops[0]?.focus();
  if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
  event.preventDefault();
  const focused = stops.findIndex((stop) => stop.matches(':focus'));
  stops[Math.max(0, Math.max(0, focused) + (event.key === 'ArrowDown' ? 1 : -1))]?.focus();
}
