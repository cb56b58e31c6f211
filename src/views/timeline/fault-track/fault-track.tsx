/** The fault track: every fault of the scenario as a clip above the lanes. */

import { type MouseEvent, memo, useCallback, useContext, useMemo, useRef, useState } from 'react';
import * as strings from '#strings/faults.ts';
import type { Fault, Micros, TrueTime } from '../../../core/model/scenario.ts';
import { type TimeScale, timeAt } from '../../../draw/timeline/axes/scale.ts';
import {
  type Clip,
  extent,
  FEW,
  isPinned,
  roomsOf,
  rowCount,
  trackClips,
  visibleClips,
} from '../../../draw/timeline/faults/fault-clips.ts';
import type { FaultLabel } from '../../../draw/timeline/faults/fault-label.ts';
import type { PromptTitle } from '../../../story/prompt-titles.ts';
import type { Selection } from '../../../story/view/selection.ts';
import type { Anchor } from '../../intents.ts';
import { pointIn } from '../../ui/on-screen.ts';
import { ClipEffects, type TrackAheadProps, WhileDragged } from './clip-effect.ts';
import type { ClipIntents } from './fault-clip.tsx';
import { FaultClip, type HiddenPart } from './fault-clip.tsx';
import type { ClipDrag } from './fault-moves.ts';
import styles from './fault-track.module.css';

interface FaultTrackProps {
  readonly faults: readonly Fault[];
  readonly moot: ReadonlySet<number>;
  readonly duration: Micros;
  readonly scale: TimeScale;
  readonly selection: Selection;
  readonly intents: ClipIntents;
  readonly promptTitle: PromptTitle;
  readonly label: FaultLabel;
  readonly onAddFaultAt: (at: TrueTime, anchor: Anchor) => void;
  /** Pans by this fraction of the view while a clip is dragged to an edge. */
  readonly onPan: (share: number) => void;
  /** Makes the track read-only. */
  readonly frozen: boolean;
  /** If it is given, more rows get thinner, so that nothing around the track moves, px. */
  readonly height?: number | undefined;
  /** By index, for the faults that would give the future away. */
  readonly hidden?: readonly (HiddenPart | undefined)[] | undefined;
}

/** The track's height by number of rows, px. With more than six rows, the clips get thinner. */
const HEIGHTS = [28, 28, 44, 60, 76, 92, 108] as const;
const HIGHEST = HEIGHTS[6];
const INSET = 3;
/** The lowest row whose words can be read, px. */
const THIN_ROW = 16;
const TALLEST_ROW = 28;
const RESERVED_ROWS = 3;

export function trackHeight(faults: readonly Fault[], duration: Micros): number {
  return heightOf(rowCount(trackClips(faults, duration)));
}

/** The height with room for more faults, so that an edit moves no lane. It grows only when the clips would be too thin. */
export function steadyTrackHeight(faults: readonly Fault[], prepared: readonly Fault[], duration: Micros): number {
  const rowsOf = (some: readonly Fault[]) => rowCount(trackClips(some, duration));
  const rows = Math.max(rowsOf(faults), rowsOf(prepared) + 1, RESERVED_ROWS);
  return Math.min(rows * THIN_ROW + 2 * INSET, HIGHEST);
}

/** The least height at which all of these faults have words. */
export function thinTrackHeight(faults: readonly Fault[], duration: Micros): number {
  return Math.min(rowCount(trackClips(faults, duration)) * THIN_ROW + INSET, HIGHEST);
}

function heightOf(rows: number): number {
  return HEIGHTS[rows] ?? HIGHEST;
}

export const FaultTrack = memo(function FaultTrack(props: FaultTrackProps) {
  const { faults, moot, duration, scale, selection, intents, onAddFaultAt, hidden } = props;
  const effects = useContext(ClipEffects);
  const [held, setHeld] = useState<{ readonly drag: ClipDrag; readonly rows: readonly number[] }>();
  const clips = useMemo(() => trackClips(faults, duration, held?.rows), [faults, duration, held]);
  const latest = useRef(clips);
  latest.current = clips;
  const fixRows = useCallback(
    (drag: ClipDrag | undefined) => setHeld(drag && { drag, rows: latest.current.map((clip) => clip.row) }),
    [],
  );
  const count = rowCount(clips);
  const height = props.height ?? heightOf(count);
  const inset = Math.max((height - count * TALLEST_ROW) / 2, height < heightOf(count) ? 0 : INSET);
  const pitch = (height - 2 * inset) / count;
  const chosen = selection?.kind === 'fault' ? selection.fault : undefined;
  const rooms = useMemo(() => roomsOf(clips, scale), [clips, scale]);
  const draggedIndex = useRef<number>(undefined);
  draggedIndex.current = held && (draggedIndex.current ?? chosen); // starting a drag selects the clip
  const seen = useMemo(() => new Set(visibleClips(clips, scale)), [clips, scale]);
  // The dragged clip stays mounted even when it is out of view.
  const isShown = (clip: Clip) => seen.has(clip) && hidden?.[clip.index] !== 'all';
  const drawn = clips.filter((clip) => clip.index === chosen || clip.index === draggedIndex.current || isShown(clip));
  const onDoubleClick = (event: MouseEvent<HTMLElement>) => {
    const { x } = pointIn(event.currentTarget, event);
    const at = Math.min(Math.max(Math.round(timeAt(scale, x) / 1000) * 1000, 0), duration);
    onAddFaultAt(at, { x: event.clientX, y: event.clientY, width: 0, height: 0 });
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would bring its own box, and nothing here is a form
    <div
      className={styles.track}
      style={{ height }}
      onDoubleClick={onDoubleClick}
      data-many-rows={count > 2}
      inert={props.frozen}
      role="group"
      aria-label={strings.faultTrack}
    >
      {held && draggedIndex.current !== undefined && (
        <Ahead index={draggedIndex.current} drag={held.drag} scale={scale} />
      )}
      {drawn.map((clip) => {
        const { x, width, cut } = extent(hidden?.[clip.index] === 'end' ? endless(clip, drawn, duration) : clip, scale);
        return (
          <FaultClip
            key={clip.index}
            {...{ clip, x, width, cut, scale, duration, intents }}
            hidden={hidden?.[clip.index]}
            promptTitle={props.promptTitle}
            label={props.label}
            top={inset + clip.row * pitch}
            height={Math.max(pitch - (count > 1 ? 2 : 0), 4)}
            room={rooms.get(clip.index) ?? 0}
            effect={props.frozen ? undefined : effects?.[clip.index]}
            moot={moot.has(clip.index)}
            selected={clip.index === chosen}
            crowded={drawn.length > FEW}
            onDragging={fixRows}
            onPan={props.onPan}
          />
        );
      })}
    </div>
  );
});

/** The clip as it is drawn while its end is hidden: as long as its row has room. */
function endless(clip: Clip, drawn: readonly Clip[], duration: Micros): Clip {
  const later = drawn.filter(({ row, from }) => row === clip.row && from > clip.from);
  return { ...clip, to: Math.min(duration, ...later.map(({ from }) => from)) };
}

const Ahead = memo(function Ahead(props: TrackAheadProps) {
  const Shown = useContext(WhileDragged);
  return Shown && !isPinned(props.drag.original) ? <Shown {...props} /> : null;
});
