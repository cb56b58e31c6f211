/** A fault map under its sentence. */
import * as strings from '#strings/map.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { mapSentence } from '../../../draw/map/draw-map.ts';
import { MapView } from '../../../views/map/map-view.tsx';
import controls from '../../../views/ui/controls.module.css';
import type { Playhead } from '../../../views/ui/motion.ts';
import styles from './map.module.css';
import type { RunMap } from './use-fault-map.ts';

interface ToldMapProps {
  readonly shown: RunMap | undefined;
  /** False: the sentence stands elsewhere. */
  readonly hasSentence?: boolean;
  readonly playhead?: Playhead | undefined;
  readonly onPress: (fault: Fault) => void;
}

export function ToldMap({ shown, hasSentence = true, ...rest }: ToldMapProps) {
  return (
    <div className={styles.told}>
      {hasSentence && (
        <p className={styles.sentence} aria-live="polite" data-testid="map-sentence">
          {shown && <MapWords {...shown} />}
        </p>
      )}
      {shown ? <MapView {...shown} {...rest} /> : <p className={controls.nothing}>{strings.waitsForRun}</p>}
    </div>
  );
}

export function MapWords({ run, map }: RunMap) {
  return mapSentence(run, map).map(({ text, color }) =>
    color === undefined ? (
      text
    ) : (
      <strong key={color} style={{ color: `var(--${color})` }}>
        {text}
      </strong>
    ),
  );
}
