import { compareInDetail } from '#strings/failures.ts';
import * as strings from '#strings/gallery.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { withNames } from '../../../story/names.ts';
import type { Idea } from '../../../teach/idea/idea.ts';
import { type LoadedRun, loadRun } from '../../../teach/idea/load-run.ts';
import controls from '../../../views/ui/controls.module.css';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import styles from './idea-page.module.css';
import { RunStill } from './run-still.tsx';

export function IdeaRuns({ idea }: { readonly idea: Idea }) {
  const { value: runs = [], failure } = useLoaded(() => Promise.all(idea.runs.map(loadRun)));
  const [first, second] = runs;
  const named = (text: string) => (first === undefined ? text : withNames(first, text));
  return (
    <div className={styles.contrast}>
      <p lang="en">{named(idea.setting)}</p>
      {failure && <p role="alert">{strings.runNotLoaded}</p>}
      {idea.runs.map(({ title, text, history }, side) => {
        const run = runs[side];
        return (
          <section key={title} className={`${controls.card} ${styles.run}`} aria-label={title} data-history={history}>
            <header>
              <h2 lang="en">{title}</h2>
              {run && <a href={linkOf(run)}>{strings.openInTheWorkbench}</a>}
            </header>
            <p lang="en">{named(text)}</p>
            <RunStill run={run} />
          </section>
        );
      })}
      <footer>
        <p lang="en">{idea.caveat}</p>
        {first && second && (
          <a
            className={controls.button}
            href={compareAddress(linkOf(first, { at: first.at }).slice(1), linkOf(second).slice(1))}
          >
            {compareInDetail}
          </a>
        )}
      </footer>
    </div>
  );
}

function linkOf({ scenario, protocol }: LoadedRun, view?: LinkView): string {
  return encodeLink(scenario, protocol, view);
}
