/** A code block. A scenario or a link has a button that opens it in the lab. */
import { Play } from 'lucide-react';
import { LANGUAGE } from '#language';
import * as strings from '#strings/manual.ts';
import controls from '../../../views/ui/controls.module.css';
import { session } from '../../document/session/session.ts';
import { exampleKind, expected } from './example-kind.ts';
import styles from './markdown.module.css';

export function Example({ info, text }: { readonly info: string; readonly text: string }) {
  const { language, file } = exampleKind(info, text);
  const opens = language === 'link' || (language === 'scenario' && expected(text, 'error').length === 0);
  return (
    <figure className={styles.example}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, also by keyboard */}
      <pre tabIndex={0}>
        <code>{text}</code>
      </pre>
      {(opens || file !== undefined) && (
        <figcaption>
          {opens && (
            <button
              type="button"
              lang={LANGUAGE}
              className={controls.button}
              onClick={() => (language === 'link' ? location.assign(text) : openScenario(text))}
            >
              <Play size={13} aria-hidden="true" />
              {strings.openInTheWorkbench}
            </button>
          )}
          {file}
        </figcaption>
      )}
    </figure>
  );
}

async function openScenario(text: string): Promise<void> {
  const problems = await import('../../document/navigation/open-text.ts').then(
    ({ openText }) => openText(text),
    () => undefined,
  );
  if (problems?.length !== 0) session.tell(strings.exampleNotLoaded);
}
