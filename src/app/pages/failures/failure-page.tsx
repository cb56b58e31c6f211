/** The page of one famous failure: its story, and its run with and without the fix. */

import { useEffect } from 'react';
import * as strings from '#strings/failures.ts';
import { type SideName, sideBySidePlayer } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';
import { heads } from '../../../teach/heads.ts';
import { failureAt, type OurFailure } from '../../../teach/lesson/our-failures.ts';
import { runPlayback } from '../../base/browser/playback.ts';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { RichText } from '../../base/controls/rich-text.tsx';
import { topicAddress } from '../../document/open/trail.ts';
import { PageFrame } from '../layout/page-frame.tsx';
import { FAILURES } from './failure-facts.ts';
import styles from './failure-page.module.css';
import { FailureStory } from './failure-story.tsx';
import { openFailure } from './open-failure.ts';

export function FailurePage({ id }: { readonly id: string }) {
  const { failure, isFixed } = failureAt(id);
  if (failure === undefined)
    return (
      <PageFrame hasHeader title={strings.noSuchFailure} crumbs={[FAILURES]}>
        <h1>{strings.noSuchFailure}</h1>
        <p className={styles.lead}>
          <a href={FAILURES.address}>{strings.seeAll}</a>
        </p>
      </PageFrame>
    );
  return <Found key={id} failure={failure} first={isFixed ? 'right' : 'left'} />;
}

function Found({ failure, first }: { readonly failure: OurFailure; readonly first: SideName }) {
  const { story, sources, topic } = failure;
  const { value: opened, failure: loadFailure } = useLoaded(() => openFailure(failure));
  // Both runs are computed in the background, for their outcomes.
  useEffect(() => opened && runPlayback(sideBySidePlayer(opened.store)), [opened]);
  const named = (text: string) => (opened === undefined ? text : withNames(opened.runs.left, text));
  return (
    <FailureStory failure={failure} first={first} opened={opened} hasFailed={loadFailure !== undefined}>
      <div className={styles.columns}>
        <section>
          <h2>{strings.whereTheModelDiffers}</h2>
          <div lang="en">
            <RichText text={story.differs} named={named} />
          </div>
        </section>
        <section>
          <h2>{strings.sources}</h2>
          <div lang="en">
            <RichText text={sources.map((source) => `- ${source}`).join('\n')} />
          </div>
          <h2>{strings.topic}</h2>
          <a href={topicAddress(topic)}>{heads.topics.find((one) => one.id === topic)?.title}</a>
        </section>
      </div>
    </FailureStory>
  );
}
