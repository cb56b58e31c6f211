/** The ready plots of a topic's page. Each is computed when it comes into view. */

import { useRef } from 'react';
import { runNotLoaded } from '#strings/gallery.ts';
import * as strings from '#strings/plot.ts';
import { valueOrThrow } from '../../../core/base/result.ts';
import { parseExactText } from '../../../core/scenario/text/exact-text.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import { load, loaded } from '../../../protocols/loading.ts';
import { type ReadyPlot, readyPlots } from '../../../protocols/ready-plots.ts';
import { idsIn } from '../../../protocols/registry.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { toEnd } from '../../../store/advance.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { subjectOf } from '../../document/catalog/read-subject.ts';
import { Part } from '../layout/cards.tsx';
import styles from './topic-page.module.css';

const TopicPlot = lazy(async () => (await import('./topic-plot.tsx')).TopicPlot);

export function TopicPlots({ id }: { readonly id: string }) {
  const plots = readyPlots
    .filter(({ topics }) => topics.includes(id))
    .sort((a, b) => a.topics.indexOf(id) - b.topics.indexOf(id));
  return plots.length === 0 ? null : (
    <Part title={strings.howOftenHowMuch}>
      <div className={styles.maps}>
        {plots.map((plot) => (
          <PlotCard key={plot.id} {...plot} />
        ))}
      </div>
    </Part>
  );
}

function PlotCard({ title, text, address }: ReadyPlot) {
  const box = useRef<HTMLDivElement>(null);
  const { value: run, failure } = useLoaded(
    async () => {
      await Promise.all(idsIn(text).map(load));
      const { scenario, protocol } = subjectOf(valueOrThrow(parseExactText(text, loaded), title));
      return schedule(toEnd(begin(scenario, protocol)));
    },
    { box },
  );
  return (
    <div ref={box} className={classes(controls.card, styles.map, styles.plot)}>
      <a href={address} lang="en">
        {title}
      </a>
      {failure ? (
        <p className={controls.nothing}>{runNotLoaded}</p>
      ) : (
        run && <TopicPlot ready={run} address={address} />
      )}
    </div>
  );
}
