/** An address with no topic's id leads to the topic of that name, or else shows what the search finds. */
import { useEffect, useMemo } from 'react';
import * as strings from '#strings/gallery.ts';
import type { Crumb } from '../../document/open/page.ts';
import { TOPICS_ADDRESS } from '../../document/open/trail.ts';
import { search } from '../../tools/site-search/lab-search.ts';
import { SearchResults } from '../../tools/site-search/search-results.tsx';
import { topicNamed } from '../../tools/site-search/topic-named.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import styles from './topic-page.module.css';

interface UnknownTopicProps {
  readonly name: string;
  readonly part: string | undefined;
  readonly crumbs: readonly Crumb[];
}

export function UnknownTopic({ name, part, crumbs }: UnknownTopicProps) {
  // Unlike `decodeURIComponent`, this does not throw at a stray `%`.
  const typed = new URLSearchParams(`name=${name}`).get('name') ?? name;
  const address = useMemo(() => topicNamed(typed, search(typed)), [typed]);
  useEffect(() => {
    if (address !== undefined) location.replace(part === undefined ? address : `${address}/${part}`);
  }, [address, part]);
  if (address !== undefined) return null;
  return (
    <PageFrame hasHeader title={strings.noSuchTopic} crumbs={crumbs}>
      <h1>{strings.noSuchTopic}</h1>
      <p className={styles.idea}>
        {strings.thereIsNoTopicCalled(typed)} <a href={TOPICS_ADDRESS}>{strings.seeAllTopics}</a>
      </p>
      <SearchResults typed={typed} />
    </PageFrame>
  );
}
