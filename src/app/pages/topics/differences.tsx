/** Lists how a topic's model differs from the real system whose name it has. */

import * as strings from '#strings/gallery.ts';
import type { TopicContents } from '../../../teach/contents.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { Part } from '../layout/cards.tsx';
import styles from './topic-page.module.css';

export function Differences({ topic: { id, differs } }: { readonly topic: TopicContents }) {
  if (differs.length === 0) return null;
  return (
    <Part title={strings.howTheModelDiffers} of={`topic:${id}`}>
      <ul className={styles.differences} lang={langOf(`topic:${id}`)}>
        {differs.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </Part>
  );
}
