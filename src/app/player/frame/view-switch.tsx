/** Figure, Timeline, Both or the fault map, and the list of the protocol's figures or of the map's faults. */
import * as strings from '#strings/workbench.ts';
import { type MapFault, mapFaultOf, mapFigureId } from '../../../story/map/map-figure.ts';
import { originOf } from '../../../story/origin.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { type Choice, RadioButtons } from '../../../views/ui/tabs.tsx';
import { useMediaQuery } from '../../base/browser/use-media-query.ts';
import { session } from '../../document/session/session.ts';
import { choosePane, type Pane, useUi } from '../../document/session/ui.ts';
import type { View } from '../picture/use-view.ts';
import { stopWatching } from '../picture/watching.ts';
import styles from './player.module.css';

const PANES: readonly Choice<Pane>[] = [
  { id: 'stage', title: strings.figure },
  { id: 'timeline', title: strings.timeline },
  { id: 'both', title: strings.both },
];

const FaultChoice = extra(async () => (await import('../map/player-map.tsx')).FaultChoice);

function showMap(fault: MapFault): void {
  useUi.setState({ figure: mapFigureId(fault), pane: 'stage' });
}

export function ViewSwitch({ pane, usual, figure, figures, map, chosenMap, offersMap }: View) {
  const title = useMediaQuery('(max-width: 1200px)') ? strings.map : strings.faultMap;
  const choose = (id: Pane | 'map') => {
    stopWatching();
    if (id === 'map') return showMap(chosenMap ?? 'crash');
    if (mapFaultOf(useUi.getState().figure))
      useUi.setState({ figure: originOf(session.getState().simulation).gallery?.view });
    choosePane(id, usual);
  };
  return (
    <>
      <RadioButtons
        name={strings.whatFillsTheScreen}
        choices={offersMap ? [...PANES, { id: 'map', title }] : PANES}
        value={map ? 'map' : pane}
        onChoose={choose}
        className={styles.panes}
      />
      {map && <FaultChoice fault={map} className={styles.figures} onChoose={showMap} />}
      {!map && figures.length > 1 && pane !== 'timeline' && (
        <select
          className={styles.figures}
          aria-label={strings.figures}
          value={figure?.id}
          onChange={({ target }) => useUi.setState({ figure: target.value, pane })}
        >
          {figures.map(({ id, title, below }) => (
            <option key={id} value={id}>
              {below === undefined ? title : strings.figure}
            </option>
          ))}
        </select>
      )}
    </>
  );
}
