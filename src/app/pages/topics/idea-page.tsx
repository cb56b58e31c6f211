/** The page of a big idea: its definition, two runs that contrast, an explanation, and where to go next. */

import { useMemo } from 'react';
import * as strings from '#strings/gallery.ts';
import { slides } from '#strings/share.ts';
import { present } from '../../../core/base/assert.ts';
import { contents } from '../../../teach/contents.ts';
import { ourIdeas } from '../../../teach/idea/our-ideas.ts';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly } from '../../../views/ui/english-only.tsx';
import { Button } from '../../base/controls/button.tsx';
import { RichText } from '../../base/controls/rich-text.tsx';
import { navigate } from '../../document/open/navigate.ts';
import type { Crumb } from '../../document/open/page.ts';
import { present as startPresenting } from '../../document/open/presenting.ts';
import { ideaLessonAddress, noteLink, topicAddress } from '../../document/open/trail.ts';
import { readProgress } from '../../tools/lessons/stored-progress.ts';
import { PAGE_ACTIONS } from '../../tools/site-search/page-actions.ts';
import { Card, Cards, Part } from '../layout/cards.tsx';
import { PageFrame } from '../layout/page-frame.tsx';
import styles from './idea-page.module.css';
import { IdeaRuns } from './idea-runs.tsx';
import { failureCard, IdeaCards, Lessons } from './topic-parts.tsx';

export function IdeaPage({ id, crumbs }: { readonly id: string; readonly crumbs: readonly Crumb[] }) {
  const progress = useMemo(() => new Map(Object.entries(readProgress())), []);
  const idea = present(
    ourIdeas.find((one) => one.id === id),
    `idea ${id}`,
  );
  return (
    <PageFrame hasHeader title={idea.title} crumbs={crumbs}>
      <div className={styles.head}>
        <h1 lang="en">{idea.title}</h1>
        <div className={controls.row}>
          <Button onClick={() => presentAt(ideaLessonAddress(id))}>{strings.present}</Button>
          <Button onClick={() => PAGE_ACTIONS.share('slides', ideaLessonAddress(id))}>{slides}</Button>
        </div>
      </div>
      <p className={styles.definition} lang="en">
        {idea.definition} <EnglishOnly of={`topic:${id}`} />
      </p>
      <IdeaRuns idea={idea} />
      <div className={styles.sections} lang="en">
        {idea.sections.map(({ heading, text }) => (
          <Part key={heading} title={heading}>
            <RichText text={text} />
          </Part>
        ))}
      </div>
      <Lessons lessons={contents.lessons.filter(({ name }) => idea.lessons.includes(name))} progress={progress} />
      <Cards title={strings.topics}>
        {named(contents.topics, idea.topics).map(({ id, title, short }) => (
          <Card key={id} of={`topic:${id}`} title={title} text={short} opens={topicAddress(id)} isTranslated />
        ))}
      </Cards>
      <IdeaCards ideas={named(contents.ideas, idea.topics)} />
      <Cards title={strings.goFurther}>{named(contents.failures, idea.failures).map(failureCard)}</Cards>
      <Part title={strings.read}>
        <div lang="en">
          <RichText text={idea.read.map((source) => `- ${source}`).join('\n')} />
        </div>
      </Part>
    </PageFrame>
  );
}

/** In the order of `ids`. */
function named<Item extends { readonly id: string }>(items: readonly Item[], ids: readonly string[]): readonly Item[] {
  return ids.flatMap((id) => items.filter((item) => item.id === id));
}

function presentAt(address: string): void {
  startPresenting();
  noteLink(address);
  void navigate(address);
}
