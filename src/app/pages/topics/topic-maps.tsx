/** The fault maps of a topic's page. Each is computed when it comes into view, and a press opens that run. */

import { useRef } from 'react';
import { runNotLoaded } from '#strings/gallery.ts';
import * as strings from '#strings/map.ts';
import { present } from '../../../core/base/assert.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import { withView } from '../../../core/scenario/link/link-view.ts';
import { begin, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { load } from '../../../protocols/loading.ts';
import type { TopicMap } from '../../../protocols/topic-file.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { toEnd } from '../../../store/advance.ts';
import { withFault } from '../../../story/map/fault-map.ts';
import { mapFigureId } from '../../../story/map/map-figure.ts';
import { contents } from '../../../teach/contents.ts';
import controls from '../../../views/ui/controls.module.css';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { navigate } from '../../document/open/navigate.ts';
import { session } from '../../document/session/session.ts';
import { ToldMap } from '../../player/map/told-map.tsx';
import { useFaultMap } from '../../player/map/use-fault-map.ts';
import { Part } from '../layout/cards.tsx';
import styles from './topic-page.module.css';

export function TopicMaps({ maps }: { readonly maps: readonly TopicMap[] }) {
  return (
    <Part title={strings.whereDoesItBreak}>
      <div className={styles.maps}>
        {maps.map((map) => (
          <MapCard key={`${map.protocol}/${map.path} ${map.fault}`} {...map} />
        ))}
      </div>
    </Part>
  );
}

function MapCard({ protocol, path, fault }: TopicMap) {
  const box = useRef<HTMLDivElement>(null);
  const { value: run, failure } = useLoaded(
    async () => {
      await load(protocol);
      const opened = present(openGalleryRun(protocol, path), 'run of the map');
      return schedule(toEnd(begin(opened.scenario, opened.protocol)));
    },
    { box },
  );
  const shown = useFaultMap(run, fault);
  const listed = contents.protocols.find(({ id }) => id === protocol);
  return (
    <div ref={box} className={`${controls.card} ${styles.map}`}>
      <a href={withView(`#/${protocol}/${path}`, { view: mapFigureId(fault) })}>
        {listed?.title}: {listed?.runs.find((one) => one.path === path)?.title}
      </a>
      {failure ? (
        <p className={controls.nothing}>{runNotLoaded}</p>
      ) : (
        <ToldMap shown={shown} onPress={(pressed) => run && playRun(run, pressed)} />
      )}
    </div>
  );
}

async function playRun({ scenario, protocol }: Simulation, fault: Fault): Promise<void> {
  await navigate(encodeLink(withFault(scenario, fault), protocol, { at: fault.at }));
  session.start();
}
