/** Colours a dragged fault's track by what the fault would do with its dragged end at each place. */

import { useMemo, useState } from 'react';
import { timesOf } from '../../../core/sim/staging/lines.ts';
import { SEVERITY_STYLES } from '../../../draw/map/severity-styles.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { xOf } from '../../../draw/timeline/axes/scale.ts';
import { useDerived } from '../../../scheduling/derived.ts';
import type { Moves } from '../../../store/foresight.ts';
import { SEVERITY_WORDS, spansOf } from '../../../story/map/spans.ts';
import { looksAlike } from '../../../story/map/trial-result.ts';
import type { TrackAheadProps } from '../../../views/timeline/fault-track/clip-effect.ts';
import { draggedLine } from '../../../views/timeline/fault-track/fault-moves.ts';
import { session } from '../../document/session/session.ts';
import { answersTo } from '../background/answers-to.ts';
import { isShortRun } from '../background/short-run.ts';
import styles from './map.module.css';
import { pale, triedStops } from './tried-stops.ts';

const PLACE_PX = 3;
/** A view that pans has a new scale more often than this. */
const STEADY_MS = 60;
const FONT = { ...FONTS.strong, size: 12 };

const samplesOf = answersTo('moves', STEADY_MS);

export function TrackAhead({ index, drag, scale }: TrackAheadProps) {
  const [run] = useState(() => session.getState().simulation);
  const moves = useMemo(() => movesOf({ index, drag, scale }, run.scenario.duration), [index, drag, scale, run]);
  const samples = useDerived(isShortRun(run) ? samplesOf(moves) : undefined) ?? [];
  const spans = spansOf(samples, { from: 0, to: 0 }, looksAlike);
  return (
    <div className={styles.track} aria-hidden="true" data-ahead>
      {spans
        .filter(({ severity }) => severity !== 'unknown')
        .map(({ from, to, shown: severity, samples }) => {
          const { fill, ink, strong, sign } = SEVERITY_STYLES[severity];
          const marks = triedStops(samples, strong, 'transparent', (x) => `${x - from}px`);
          const background = `linear-gradient(to right, ${marks.join()}) top / 100% 3px no-repeat ${pale(fill)}`;
          const style = { left: from, width: to - from, background, color: `var(--${ink})` };
          return (
            <span key={from} style={style} data-severity={severity}>
              {[SEVERITY_WORDS[severity], sign].find((words) => textWidth(words, FONT) + 4 <= to - from)}
            </span>
          );
        })}
    </div>
  );
}

/** Places are pixels of the track. Those that the dragged end cannot reach are left out. */
function movesOf({ index, drag, scale }: TrackAheadProps, duration: number): Moves {
  const start = drag.part === 'to' ? drag.to : drag.from;
  const faultAt = (x: number) => draggedLine({ ...drag, by: x - start, fine: false }, scale, duration);
  const first = xOf(scale, drag.part === 'to' ? timesOf(drag.original)[0] : 0);
  const last = xOf(scale, drag.part === 'to' ? duration : timesOf(faultAt(scale.width))[0]);
  const places = Array.from({ length: Math.floor(scale.width / PLACE_PX) }, (_, place) => place * PLACE_PX)
    .filter((from) => from + PLACE_PX > first && from <= last)
    .flatMap((from) => {
      const fault = faultAt(from + PLACE_PX / 2);
      return 'kind' in fault ? { from, to: from + PLACE_PX, fault } : [];
    });
  return { index, places };
}
