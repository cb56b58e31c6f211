/** Explains how to enter one's own example for a topic, with a scenario to start from. */

import * as strings from '#strings/gallery.ts';
import type { TopicContents } from '../../../teach/contents.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { Button } from '../../base/controls/button.tsx';
import { openText } from '../../document/navigation/open-text.ts';
import { session } from '../../document/session/session.ts';
import { showView } from '../../document/session/ui.ts';
import { Part } from '../layout/cards.tsx';
import styles from './topic-page.module.css';

export function OwnExample({ topic: { id, example } }: { readonly topic: TopicContents }) {
  if (example === undefined) return null;
  return (
    <Part title={strings.enterYourOwnExample} of={`topic:${id}`}>
      <div className={styles.example}>
        <p lang={langOf(`topic:${id}`)}>
          {example.text.split('`').map((part, index) =>
            // biome-ignore lint/suspicious/noArrayIndexKey: the text never changes
            index % 2 === 0 ? part : <code key={index}>{part}</code>,
          )}
        </p>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, also by keyboard */}
        <pre className={controls.card} lang="en" tabIndex={0}>
          <code>{example.scenario}</code>
        </pre>
        <Button onClick={() => edit(example.scenario)}>{strings.editThisExample}</Button>
      </div>
    </Part>
  );
}

async function edit(scenario: string): Promise<void> {
  const problems = await openText(scenario).catch(() => undefined);
  if (problems?.length === 0) showView('scenario');
  else session.tell(strings.runNotLoaded);
}
