/** The list of famous failures. */
import * as strings from '#strings/failures.ts';
import { contents } from '../../../teach/contents.ts';
import { FAILURE_KINDS } from '../../../teach/lesson/failure.ts';
import { KINDS } from '../../../teach/lesson/failure-kinds.ts';
import { Card, Cards } from '../layout/cards.tsx';
import { PageFrame } from '../layout/page-frame.tsx';
import { failureAddress } from './failure-facts.ts';
import styles from './failure-page.module.css';

export function FailuresPage() {
  return (
    <PageFrame title={strings.famousFailures}>
      <h1>{strings.famousFailures}</h1>
      <p className={styles.lead}>{strings.introduction}</p>
      {FAILURE_KINDS.map((kind) => (
        <Cards key={kind} title={KINDS[kind].many}>
          {contents.failures
            .filter((failure) => failure.kind === kind)
            .map(({ id, title, after, summary }) => (
              <Card
                key={id}
                of={`failure:${id}`}
                kind={after}
                title={title}
                text={summary}
                opens={failureAddress(id)}
              />
            ))}
        </Cards>
      ))}
    </PageFrame>
  );
}
